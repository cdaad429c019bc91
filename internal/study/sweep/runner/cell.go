package runner

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/study"
)

// sealFile holds a cell's identity and checksums.
const sealFile = "cell.json"

// seal is a function of the key and the files, so recomputing it detects damage, also to itself.
type seal struct {
	APIVersion string          `json:"apiVersion"`
	Kind       string          `json:"kind"`
	ID         string          `json:"id"`
	Key        json.RawMessage `json:"key"` // hashed to give the id
	Files      []sealed        `json:"files"`
}

type sealed struct {
	Name   string `json:"name"`
	Bytes  int64  `json:"bytes"`
	SHA256 string `json:"sha256"`
}

const sealKind = "Cell"

// loadSeal returns the seal of a cell, and its text.
func loadSeal(dir string) (s *seal, text []byte, err error) {
	text, err = os.ReadFile(filepath.Join(dir, sealFile))
	if err != nil {
		return nil, nil, err
	}
	s = &seal{}
	if err := json.Unmarshal(text, s); err != nil {
		return nil, nil, fmt.Errorf("%s: %w", sealFile, err)
	}
	return s, text, nil
}

// names lists the files that a seal covers. Other files in the cell's folder are the user's.
func (s *seal) names() []string {
	return lists.Map(s.Files, func(f sealed) string { return filepath.Base(f.Name) })
}

// newSeal hashes the named files and returns the encoded seal.
func (t *task) newSeal(dir string, names []string) ([]byte, error) {
	s := seal{APIVersion: t.sealVersion, Kind: sealKind, ID: t.id, Key: t.key, Files: []sealed{}}
	for _, name := range names {
		f, err := sealOf(dir, name)
		if err != nil {
			return nil, err
		}
		s.Files = append(s.Files, f)
	}
	return tableprint.JSON(&s)
}

func sealOf(dir, name string) (sealed, error) {
	f, err := os.Open(filepath.Join(dir, name))
	if err != nil {
		return sealed{}, err
	}
	defer f.Close()
	sum := sha256.New()
	n, err := io.Copy(sum, f)
	return sealed{name, n, hex.EncodeToString(sum.Sum(nil))}, err
}

// verify checks a cell against its seal. The error is fs.ErrNotExist if the cell is missing.
func (t *task) verify(cells string) error {
	dir := filepath.Join(cells, t.id)
	if _, err := os.Stat(dir); err != nil {
		return err
	}
	stored, got, err := loadSeal(dir)
	if err != nil {
		return damaged(dir, err)
	}
	want, err := t.newSeal(dir, stored.names())
	if err != nil {
		return damaged(dir, err)
	}
	if !bytes.Equal(got, want) {
		return damaged(dir, fmt.Errorf("its files do not match %s", sealFile))
	}
	return nil
}

// damagedError marks a cell that must be run again.
type damagedError struct {
	dir string
	err error
}

func (e *damagedError) Error() string { return fmt.Sprintf("%s: damaged: %v", e.dir, e.err) }

// damaged wraps err unless it is a permission error, which a rerun would not fix.
func damaged(dir string, err error) error {
	if errors.Is(err, fs.ErrPermission) {
		return err
	}
	return &damagedError{dir, err}
}

// store lets fill make the task's cell in a staging folder, and publishes it atomically or repairs a
// damaged one. It does not fsync: the seal detects data lost in a power failure.
func (t *task) store(cells string, fill func(tmp string) error) (err error) {
	defer staging.Hold()()
	tmp, err := staging.New(cells, tempPrefix)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, tmp.Remove()) }()
	if err = fill(tmp.Path); err == nil {
		err = t.place(tmp.Path, cells)
	}
	return tmp.Named(filepath.Join(cells, t.id), err)
}

// fill writes the cell of an outcome into a staging folder.
func (p *Plan) fill(tmp string, t *task, o *study.Outcome) error {
	record := o.Record(p.manifest(t)) // it adds the notices, which are not part of the cell's identity but follow from it
	record.Slim = p.study.Keep == "summary"
	if _, err := rundir.Write(tmp, []rundir.Record{record}); err != nil {
		return err
	}
	dir, err := onlyFolder(tmp)
	if err != nil {
		return err
	}
	names, err := staging.List(dir, ".")
	if err != nil {
		return err
	}
	text, err := t.newSeal(dir, names)
	if err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(dir, sealFile), text, 0o666); err != nil {
		return err
	}
	return os.Rename(dir, filepath.Join(tmp, t.id))
}

// place publishes a staged cell, unless another process already has. It repairs a damaged cell file
// by file, which preserves the user's files.
func (t *task) place(tmp, cells string) error {
	err := os.Rename(filepath.Join(tmp, t.id), filepath.Join(cells, t.id))
	if err == nil || t.verify(cells) == nil {
		return nil
	}
	names, err := staging.List(tmp, t.id)
	if err != nil {
		return err
	}
	return staging.Repair(tmp, cells, names...)
}

// tempPrefix marks staging directories.
const tempPrefix = ".new-"

// onlyFolder returns the run directory that was just written.
func onlyFolder(dir string) (string, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return "", err
	}
	if len(entries) != 1 {
		return "", fmt.Errorf("%s: expected one run in it", dir)
	}
	return filepath.Join(dir, entries[0].Name()), nil
}
