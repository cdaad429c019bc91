package staging

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// A Draft is the next content of a subfolder of an output, for a command that has to read these files before
// it has the rest. It lies beside the subfolder, so that relative paths to other files hold in both.
type Draft struct {
	dir, sub string
	stage    *Folder
	changed  []File   // relative to dir
	made     []string // dir and the folders above it that were absent, each before its parent
}

// NewDraft lets write change a hidden copy of the folder sub of dir. The error is a *Conflict if WriteFiles
// would refuse the changes. Unless NewDraft fails, the caller must call Discard.
func NewDraft(dir, sub string, write func(folder string) error) (*Draft, error) {
	if err := checkWritable(dir); err != nil {
		return nil, err
	}
	d := &Draft{dir: dir, sub: sub}
	for path := filepath.Clean(dir); path != filepath.Dir(path); path = filepath.Dir(path) {
		if _, err := os.Lstat(path); !errors.Is(err, fs.ErrNotExist) {
			break
		}
		d.made = append(d.made, path)
	}
	var err error
	d.stage, err = newStage(dir)
	if err != nil {
		return nil, err
	}
	if err := d.fill(write); err != nil {
		return nil, errors.Join(d.Named(err), d.Discard())
	}
	return d, nil
}

func (d *Draft) fill(write func(folder string) error) error {
	earlier, err := d.copyEarlier()
	if err != nil {
		return err
	}
	if err := write(d.stage.Path); err != nil {
		return err
	}
	names, err := List(d.stage.Path, "")
	if err != nil {
		return err
	}
	for _, name := range names {
		data, err := os.ReadFile(filepath.Join(d.stage.Path, name))
		if err != nil {
			return err
		}
		if Checksum(data) == earlier[name] {
			continue
		}
		f := File{Name: filepath.Join(d.sub, name), Data: data, Replaces: []string{earlier[name]}, isStamped: true}
		_, _, f.Command = formatOf(name).readStamp(data)
		d.changed = append(d.changed, f)
	}
	return CheckWrite(d.dir, d.changed...)
}

// copyEarlier copies the files of the subfolder, from which a writer tells what it may replace. It returns
// their checksums by name.
func (d *Draft) copyEarlier() (map[string]string, error) {
	folder := filepath.Join(d.dir, d.sub)
	names, err := List(folder, "")
	if err != nil {
		return nil, err
	}
	checksums := map[string]string{}
	for _, name := range names {
		data, err := os.ReadFile(filepath.Join(folder, name))
		if err != nil {
			return nil, err
		}
		if err := create(filepath.Join(d.stage.Path, name), data); err != nil {
			return nil, err
		}
		checksums[name] = Checksum(data)
	}
	return checksums, nil
}

// With returns the changed files of the draft and then the rest of the output, for WriteFiles. Paths in the
// rest that lead into the draft, whose name is unique, lead into the subfolder afterwards. d may be nil.
func (d *Draft) With(rest []File) []File {
	if d == nil {
		return rest
	}
	files := append([]File{}, d.changed...)
	for _, f := range rest {
		f.Data = bytes.ReplaceAll(f.Data, []byte(filepath.Base(d.stage.Path)), []byte(d.sub))
		files = append(files, f)
	}
	return files
}

// Named makes an error name the subfolder instead of the draft. It returns nil for nil.
func (d *Draft) Named(err error) error {
	if err == nil {
		return nil
	}
	return &renamedError{err, strings.ReplaceAll(err.Error(), filepath.Base(d.stage.Path), d.sub)}
}

type renamedError struct {
	cause error
	text  string
}

func (e *renamedError) Error() string { return e.text }
func (e *renamedError) Unwrap() error { return e.cause }

// Discard removes the draft, and the folders that were made for it alone.
func (d *Draft) Discard() error {
	err := d.stage.Remove()
	for _, path := range d.made {
		_ = os.Remove(path) // a folder stays if something has been put into it
	}
	return err
}
