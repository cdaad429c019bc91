package cli

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/internal/importer/slurm"
	"github.com/gangplan/gangplan/traces"
)

const logUsage = "a file or folder of the job log; may be repeated"

// logFlag is --trace, which may be repeated.
type logFlag struct {
	start *startFlags
	given []string // without the arguments, which a repeated command has itself
}

func (f *logFlag) Type() string       { return "string" }
func (f *logFlag) String() string     { return strings.Join(f.given, ",") }
func (f *logFlag) GetSlice() []string { return f.given }

func (f *logFlag) Set(path string) error {
	f.given = append(f.given, path)
	f.start.addLog(path)
	return nil
}

func (f *startFlags) addLog(path string) {
	if f.trace == "" {
		f.trace = path
	} else {
		f.moreLogs = append(f.moreLogs, path)
	}
}

// logs returns the files of the job log.
func (f *startFlags) logs() ([]string, error) {
	return logFiles(append([]string{f.trace}, f.moreLogs...), f.nodes, f.quotas)
}

// logFiles replaces each folder among some paths by its tables, but for those that other flags name. The result is
// sorted, so that no output depends on the order of the arguments.
func logFiles(paths []string, others ...string) (files []string, err error) {
	if len(paths) > 1 && slices.Contains(paths, "-") {
		return nil, errors.New("standard input is a whole log: expected either - or files")
	}
	for _, path := range paths {
		found := []string{path}
		if isFolder(path) {
			found = lists.Filter(tablesIn(path), func(table string) bool { return !isAmong(table, others) })
		}
		if found == nil {
			return nil, fmt.Errorf("%s: the folder has no job log: expected files such as jobs.csv in it", path)
		}
		files = append(files, lists.Filter(found, func(name string) bool { return !isAmong(name, files) })...)
	}
	slices.Sort(files)
	return files, nil
}

func isAmong(path string, others []string) bool {
	info, err := os.Stat(path)
	return err == nil && slices.ContainsFunc(others, func(other string) bool {
		otherInfo, err := os.Stat(other)
		return err == nil && os.SameFile(info, otherInfo)
	})
}

// notALog matches the files that lie beside the exports in a folder.
var notALog = regexp.MustCompile(`(?i)^([._~]|readme|licen[sc]e)|\.(md|html?|pdf|png|svg|py|sh|sql|ipynb|ya?ml)$`)

// tablesIn returns the files of a folder that may be parts of a log. It keeps any of an unknown kind, because an
// error for it is better than a log that silently lacks it.
func tablesIn(dir string) (paths []string) {
	entries, _ := os.ReadDir(dir) // the caller reports a folder without files
	for _, e := range entries {
		if path := filepath.Join(dir, e.Name()); !isFolder(path) && !notALog.MatchString(e.Name()) {
			paths = append(paths, path)
		}
	}
	return paths
}

// isFolderOfLogs tells a folder of exports from a dump, and from the folder of an import.
func isFolderOfLogs(dir string) bool {
	entries, _ := os.ReadDir(dir)
	hasObjects := slices.ContainsFunc(entries, func(e os.DirEntry) bool {
		isObject := isYAML(e.Name())
		_ = tableread.WithFile(filepath.Join(dir, e.Name()), func(text *tableread.Source) error { // an unreadable file has none
			isObject = isObject || bytes.Contains(text.Head(), []byte(`"apiVersion"`))
			return nil
		})
		return isObject
	})
	if hasObjects || tablesIn(dir) == nil {
		return false
	}
	site, err := slurm.Read(dir)
	return site == nil && err == nil
}

// withLogs opens the files of a log, and passes the first to use. The options have the others.
func (f *readFlags) withLogs(cmd *cobra.Command, paths []string, use func(first traces.File, o traces.Options) error) error {
	o, err := f.options()
	if err != nil {
		return err
	}
	var files []traces.File
	for _, path := range paths {
		in, err := openInput(cmd, path)
		if err != nil {
			return err
		}
		defer in.Close()
		files = append(files, traces.File{Name: path, Content: in})
	}
	o.More, o.SortRows = files[1:], true
	return use(files[0], o)
}
