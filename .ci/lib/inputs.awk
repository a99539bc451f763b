# Lists the files on which each part depends, in the file `directory`/PART. Input lines, with tabs between the fields:
#   file     MODE-AND-HASH PATH   every file of the working tree
#   part     NAME                 the following lines describe this part
#   run      TAGS PATTERNS        it runs the tests with these JUnit tags and this -Dtest
#   ignored  PATH                 it does not use this file
#
# A part that runs tests depends on the product and on all fixtures. Test classes and the files in `optional` count
# only if its tests reach them: through the names of classes, and through the paths in those classes' strings.
# Any other part depends on every file that it does not ignore.

BEGIN {
  FS = "\t"
  TESTS = "src/test/java"
  split("README.md docs .ci/run .ci/full src/test/resources/cli src/test/resources/golden src/test/resources/window " \
    "src/test/resources/simulator/life src/test/resources/simulator/world", optional, " ")
}

$1 == "file" {
  paths[++pathCount] = $3
  versions[$3] = $2
  if (isIn($3, TESTS) && $3 ~ /\.java$/) {
    name = className($3)
    sub(/.*\./, "", name)
    sourcesNamed[name] = sourcesNamed[name] FS $3
    sources[$3]
  }
}
$1 == "part" { parts[part = $2] }
$1 == "run" { runs[part] = runs[part] FS $2 FS $3 }
$1 == "ignored" { ignored[part, $2] }

END {
  for (source in sources) readSource(source)
  for (i = 1; i <= pathCount; i++) {
    for (area in optional) if (isIn(paths[i], optional[area])) areaOf[paths[i]] = optional[area]
  }
  for (part in parts) writeInputs(part, directory "/" part)
}

function isIn(path, ancestor) {
  return path == ancestor || index(path, ancestor "/") == 1
}

function className(source) {
  source = substr(source, length(TESTS) + 2)
  sub(/\.java$/, "", source)
  gsub(/\//, ".", source)
  return source
}

# Notes the classes, paths and tags that a source mentions outside its comments.
function readSource(source,    line, words, count, i, seen) {
  while ((getline line < source) > 0) {
    if (line ~ /^ *\/\//) continue
    if (line ~ /^ *@(Test|ParameterizedTest|RepeatedTest|TestFactory)([ (]|$)/) areaOf[source] = TESTS
    if (line ~ /^[a-z ]*(abstract class|@?interface) /) isInherited[source]
    count = split(line, words, /[^A-Za-z0-9_]+/)
    for (i = 1; i <= count; i++) {
      if (words[i] in sourcesNamed && !(words[i] in seen)) {
        seen[words[i]]
        uses[source] = uses[source] sourcesNamed[words[i]]
      }
    }
    count = split(line, words, "\"")
    for (i = 2; i <= count; i++) {
      if (words[i - 1] ~ /Tag\($/) tags[source, words[i]]
      if (words[i] ~ /^(src|docs|README\.md|\.ci)(\/|$)/) mentions[source] = mentions[source] FS words[i]
    }
  }
  close(source)
}

# Whether a class, a method of it or a supertype has the tag.
function hasTag(source, tag, visited,    used, i) {
  if ((source, tag) in tags) return 1
  visited[source]
  for (i = split(uses[source], used, FS); i > 1; i--) {
    if (used[i] in isInherited && !(used[i] in visited) && hasTag(used[i], tag, visited)) return 1
  }
  return 0
}

# Any expression but a list of alternatives, such as one with none(), might select every class.
function matchesTags(source, expression,    alternatives, i, visited) {
  if (expression !~ /^[a-z|]+$/) return 1
  for (i = split(expression, alternatives, "|"); i > 0; i--) {
    split("", visited)
    if (hasTag(source, alternatives[i], visited)) return 1
  }
  return 0
}

function matchesGlob(source, glob) {
  gsub(/\*\*\./, "%", glob)
  gsub(/\./, "[.]", glob)
  gsub(/\*/, "[^.]*", glob)
  gsub(/%/, "(.+[.])?", glob)
  return className(source) ~ "(^|[.])" glob "$"
}

# A class is selected even if only some of its methods are. A pattern in another syntax might select every class.
function matchesPatterns(source, list,    patterns, i, glob, hasInclusion, isIncluded) {
  for (i = split(list, patterns, ","); i > 0; i--) {
    glob = patterns[i]
    if (sub(/^!/, "", glob)) {
      if (glob ~ /^[A-Za-z0-9.*]+$/ && matchesGlob(source, glob)) return 0
    } else {
      sub(/#.*/, "", glob)
      hasInclusion = 1
      if (glob !~ /^[A-Za-z0-9.*]+$/ || glob ~ /\.(java|class)$/ || matchesGlob(source, glob)) isIncluded = 1
    }
  }
  return isIncluded || !hasInclusion
}

function reach(source,    list, i) {
  if (source in reached) return
  reached[source]
  for (i = split(mentions[source], list, FS); i > 1; i--) {
    # A string that is not the name of a file is a directory, or the start of a name.
    if (list[i] in versions) reachedFiles[list[i]]
    else reachedPrefixes[list[i]]
  }
  for (i = split(uses[source], list, FS); i > 1; i--) reach(list[i])
}

function isReached(path,    prefix) {
  if (path in reached || path in reachedFiles) return 1
  for (prefix in reachedPrefixes) {
    if (index(path, prefix) == 1 || (path in areaOf && isIn(prefix, areaOf[path]))) return 1
  }
  return 0
}

function writeInputs(part, output,    run, i, source, path) {
  split("", reached)
  split("", reachedFiles)
  split("", reachedPrefixes)
  for (i = part in runs ? split(runs[part], run, FS) : 0; i > 1; i -= 2) {
    for (source in sources) if (matchesPatterns(source, run[i]) && matchesTags(source, run[i - 1])) reach(source)
  }
  printf "" > output
  for (i = 1; i <= pathCount; i++) {
    path = paths[i]
    if (!((part, path) in ignored || (part in runs && path in areaOf)) || isReached(path)) {
      print versions[path] FS path > output
    }
  }
  close(output)
}
