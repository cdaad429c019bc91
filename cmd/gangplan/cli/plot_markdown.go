package cli

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/review/deck"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
)

// checkMarkdown validates the flags of a deck that is written as Markdown.
func (f *plotFlags) checkMarkdown() error {
	switch {
	case filepath.Ext(f.out) != "."+editableFormat:
		return errors.New("plot: a deck in Markdown has its charts in a folder beside it: expected -o FILE.md")
	case f.size != "":
		return errors.New("plot: a deck in Markdown has no page size: leave out --size")
	}
	return staging.CheckFile(f.out, staging.Markdown)
}

// writeMarkdown writes a deck, and its charts into a folder beside it. It writes nothing if the user has edited one of those files.
func (f *plotFlags) writeMarkdown(cmd *cobra.Command, kind *plots.Kind, paths []string) error {
	page, err := pageForCharts(cmd, kind, paths, f.options)
	if err != nil {
		return err
	}
	slides := page.Slides()
	if cmd.Flags().Changed("title") {
		slides[0].Title, slides[0].Words = f.title, ""
	}

	dir, name := filepath.Dir(f.out), filepath.Base(f.out)
	folder := strings.TrimSuffix(name, filepath.Ext(name)) + "-charts"
	pictures := deck.Pictures(slides)
	numbered := figure.NumberIllegibleWords(lists.Map(pictures, func(p *deck.Picture) *figure.Chart { return p.Chart })...)

	var files []staging.File
	for _, p := range pictures {
		var png bytes.Buffer
		if err := p.Chart.Write(&png, string(staging.PNG)); err != nil {
			return err
		}
		p.PNG = png.Bytes()
		files = append(files, staging.File{Name: filepath.Join(folder, p.Name()), Data: p.PNG})
	}
	document := deck.Markdown(slides, pictures, folder)

	// An earlier deck may have had other slides.
	earlier, err := staging.List(dir, folder)
	if err != nil {
		return err
	}
	outdated := lists.Filter(earlier, func(path string) bool {
		isRewritten := slices.ContainsFunc(files, func(file staging.File) bool { return file.Name == path })
		return deck.IsPictureName(filepath.Base(path)) && !isRewritten
	})
	if err := staging.WriteFiles(dir, append(files, staging.File{Name: name, Data: []byte(document)}), unlinked(outdated, dir, name)...); err != nil {
		return err
	}
	if numbered != nil {
		writeKey(cmd.ErrOrStderr(), numbered, string(staging.PNG))
	}
	return nil
}

// markdownExtensions are those under which a user may keep an edited deck.
var markdownExtensions = []string{".md", ".markdown", ".mdx", ".qmd", ".rmd"}

// unlinked returns the pictures that no Markdown file in a folder names, apart from the deck that is being replaced.
// It returns none if it cannot read such a file, since a lost chart may be impossible to draw again.
func unlinked(pictures []string, dir, replaced string) []string {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil
	}
	for _, e := range entries {
		isMarkdown := slices.Contains(markdownExtensions, strings.ToLower(filepath.Ext(e.Name())))
		if !isMarkdown || e.Name() == replaced || len(pictures) == 0 {
			continue
		}
		path := filepath.Join(dir, e.Name())
		if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() { // such as a broken link or a folder
			continue
		}
		document, err := os.ReadFile(path)
		if err != nil {
			return nil
		}
		pictures = lists.Filter(pictures, func(picture string) bool { return !bytes.Contains(document, []byte(filepath.Base(picture))) })
	}
	return pictures
}
