package slurm

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/internal/model/coverage"
)

// WriteAnonymous writes copies without names of the files that Read has used into dir. An import of those
// cannot show a name, not even in a notice.
func (s *Files) WriteAnonymous(dir string) (notes []string, err error) {
	var a slurm.Anonymizer
	for i := range s.Nodes {
		a.AddNode(s.Nodes[i].Name)
	}
	var files []staging.File
	hasYAML := slices.ContainsFunc(s.used, func(f textFile) bool { return slurm.IsTopologyYAML(f.data) })
	for i, f := range s.used {
		data, err := a.File(f.path, f.data, hasYAML)
		if err != nil {
			return nil, err
		}
		files = append(files, staging.File{Name: anonymousName(f.path, i), Data: data})
	}
	var joined []byte
	for _, path := range s.logs {
		err := tableread.WithFile(path, func(src *tableread.Source) error {
			log, err := slurm.CleanSacct(src, &a)
			if err != nil {
				return err
			}
			covers, err := coverage.Parse(log.Annotations)
			if log.Dropped > 0 {
				covers.Add(droppedRows(log.Dropped))
				notes = append(notes, droppedRows(log.Dropped).Note().Text)
			}
			joined = append(joined, logText(covers, strings.Join(log.Header, "|"), log.Rows)...)
			return err
		})
		if err != nil {
			return nil, fmt.Errorf("--anonymize: %w", err)
		}
	}
	if joined != nil {
		files = append(files, staging.File{Name: logFile, Data: joined})
	}
	return notes, staging.WriteListed(dir, files)
}

// anonymousName keeps only the names that Dump gives to files, since another may name the site.
func anonymousName(path string, index int) string {
	name := filepath.Base(path)
	if slices.ContainsFunc(dumpedFiles, func(f dumpedFile) bool { return f.name == name }) {
		return name
	}
	return fmt.Sprintf("file-%02d.txt", index+1)
}
