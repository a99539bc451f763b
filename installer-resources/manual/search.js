// Lists the sections that contain every word of the query. Those with a word in their heading come first.
const MOST_RESULTS = 30;
const search = document.getElementById('search');
const results = document.getElementById('results');

// Full-width letters and digits count as the usual ones.
const fold = (text) => text.normalize('NFKC').toLowerCase();

const sections = [...document.querySelectorAll('main [id]')].map((heading) => {
  let text = '';
  for (let part = heading.nextElementSibling; part && !part.id; part = part.nextElementSibling) {
    text += ` ${part.textContent}`;
  }
  const page = heading.closest('article').firstElementChild;
  const title = heading === page ? page.textContent : `${page.textContent} \u203a ${heading.textContent}`;
  return { id: heading.id, title, text: text.normalize('NFKC'), heading: fold(heading.textContent), all: fold(title + text) };
});

function resultFor(section, word) {
  const start = Math.max(0, fold(section.text).indexOf(word) - 40);
  const excerpt = document.createElement('small');
  excerpt.textContent = `${start > 0 ? '\u2026' : ''}${section.text.slice(start, start + 140)}\u2026`;
  const link = document.createElement('a');
  link.href = `#${section.id}`;
  link.append(section.title, excerpt);
  const item = document.createElement('li');
  item.append(link);
  return item;
}

function showResults() {
  const words = fold(search.value).split(/\s+/).filter(Boolean);
  const rank = (section) => words.filter((word) => section.heading.includes(word)).length;
  const found = sections
    .filter((section) => words.every((word) => section.all.includes(word)))
    .sort((first, second) => rank(second) - rank(first));
  results.replaceChildren(...found.slice(0, MOST_RESULTS).map((section) => resultFor(section, words[0])));
  results.hidden = words.length === 0;
}

search.addEventListener('input', showResults);
search.addEventListener('focus', showResults);
search.addEventListener('keydown', (event) => {
  if (event.key === 'Enter' && !event.isComposing && !results.hidden) {
    results.querySelector('a')?.click();
  }
});
document.addEventListener('click', (event) => {
  results.hidden ||= event.target !== search;
});
