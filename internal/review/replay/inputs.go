package replay

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// pointerFile is beside the runs, not in them, because their bytes must not depend on locations.
const pointerFile = ".inputs.json"

type pointer struct {
	Folder string `json:"gangplan_inputs"` // relative to the file, or absolute
}

// NoteFolder records in the folder of some results that the scenario's paths start at dir. It
// writes nothing if Load would find the inputs anyway.
func NoteFolder(out, dir string, inputs []rundir.Input) error {
	relative := func(in rundir.Input) bool { return in.Name != "-" && !filepath.IsAbs(in.Name) }
	folder := staging.PathFrom(out, dir)
	isAbove := !filepath.IsAbs(folder) && slices.Contains([]string{".", ".."}, filepath.Base(folder))
	if !slices.ContainsFunc(inputs, relative) || isAbove {
		return nil
	}
	data, err := json.Marshal(pointer{filepath.ToSlash(folder)})
	if err != nil {
		return err
	}
	return staging.WriteFiles(out, []staging.File{{Name: pointerFile, Data: data}})
}

func absolute(path string) string {
	if whole, err := filepath.Abs(path); err == nil {
		return whole
	}
	return path
}

// ancestors returns a folder and those above it.
func ancestors(dir string) (all []string) {
	for dir = absolute(dir); !slices.Contains(all, dir); dir = filepath.Dir(dir) {
		all = append(all, dir)
	}
	return all
}

// inputs finds the files of one run.
type inputs struct {
	run     *rundir.Run
	folders []string
	stored  map[string][]byte
	err     error
}

func newInputs(r *rundir.Run, given []string) *inputs {
	folders, above := slices.Clone(given), ancestors(r.Dir)
	for _, dir := range above[:min(3, len(above))] { // a cell is two levels below its sweep
		var p pointer
		if b, err := os.ReadFile(filepath.Join(dir, pointerFile)); err == nil && json.Unmarshal(b, &p) == nil {
			folders = append(folders, file.PathIn(dir, p.Folder))
		}
	}
	return &inputs{run: r, folders: slices.Concat(folders, []string{"."}, above)}
}

func (in *inputs) open(name string) (io.ReadCloser, error) {
	if packed, ok := in.stored[name]; ok {
		return gzip.NewReader(bytes.NewReader(packed))
	}
	var changed string
	for _, dir := range in.folders {
		for _, path := range []string{file.PathIn(dir, name), filepath.Join(dir, filepath.Base(name)), dir} {
			sum := checksum(path, name)
			if slices.ContainsFunc(in.run.Manifest.Inputs, func(i rundir.Input) bool { return i.Hash == sum }) {
				return os.Open(path)
			}
			if sum != "" && changed == "" {
				changed = "has changed since the run (" + path + " has another checksum)"
			}
		}
	}
	in.err = fmt.Errorf("%s: its input %s %s: restore it, or give explain or report the original with --inputs", in.run.Dir, name, cmp.Or(changed, "is missing"))
	return nil, in.err
}

// checksum returns "" unless the path can be read, and is a regular file or a folder that is called as the input is.
func checksum(path, input string) string {
	info, err := os.Stat(path)
	if err == nil && info.IsDir() && filepath.Base(path) == filepath.Base(input) {
		sum, unreadable := staging.FolderChecksum(path)
		if unreadable == nil {
			return "sha256:" + sum
		}
	}
	if err != nil || !info.Mode().IsRegular() {
		return ""
	}
	f, err := os.Open(path)
	if err != nil {
		return ""
	}
	defer f.Close()
	sum := sha256.New()
	if _, err := io.Copy(sum, f); err != nil {
		return ""
	}
	return fmt.Sprintf("sha256:%x", sum.Sum(nil))
}

// Pack compresses an input into the files of a source. A folder of dumps is too large for that, so it returns its path instead.
func Pack(source *rundir.Source, s *scenario.Scenario, name string) (folder string, err error) {
	r, err := s.Open(name)
	if err != nil {
		return "", err
	}
	defer r.Close()
	if path, isFolder := staging.OpenFolder(r); isFolder {
		return path, nil
	}

	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	if _, err := io.Copy(z, r); err != nil {
		return "", err
	}
	err = z.Close()
	source.Files[name] = b.Bytes()
	return "", err
}
