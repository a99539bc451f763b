/// The user manual as one offline HTML file per language, built from the Markdown in `docs`.
package futago.manual;
