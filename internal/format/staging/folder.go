package staging

import (
	"crypto/sha256"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"
)

// OpenFolder returns the path of the folder that a reader has opened, if it is one.
func OpenFolder(r io.Reader) (path string, isFolder bool) {
	f, isFile := r.(*os.File)
	if !isFile {
		return "", false
	}
	info, err := f.Stat()
	return f.Name(), err == nil && info.IsDir()
}

// FolderChecksum is Checksum for the names and contents of the files below a folder. It skips what is hidden, such as a stage.
func FolderChecksum(dir string) (string, error) {
	folder, sum := os.DirFS(dir), sha256.New()
	err := fs.WalkDir(folder, ".", func(name string, e fs.DirEntry, err error) error {
		isHidden := err == nil && name != "." && strings.HasPrefix(e.Name(), ".")
		switch {
		case err != nil:
			return err
		case isHidden && e.IsDir():
			return fs.SkipDir
		case isHidden || !e.Type().IsRegular():
			return nil
		}
		data, err := fs.ReadFile(folder, name)
		fmt.Fprintln(sum, name, Checksum(data))
		return err
	})
	return fmt.Sprintf("%x", sum.Sum(nil)), err
}
