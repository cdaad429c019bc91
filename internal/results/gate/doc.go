// Package gate renders the result of the CI gate as a table, JSON, Markdown, JUnit XML or GitHub
// annotations. Package check runs the corpus and fills in the [Report].
package gate
