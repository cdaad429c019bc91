package staging

import (
	"os"
	"path/filepath"
)

// PathFrom returns the name by which a file in the folder dir, which need not exist yet, refers to
// path. The name is relative, unless a symbolic link leads to dir: then ".." depends on the way by
// which the reader has come, and only an absolute name holds for all.
func PathFrom(dir, path string) string {
	dir, path = absolute(dir), absolute(path)
	relative, err := filepath.Rel(dir, path)
	if err != nil {
		return path
	}
	fromRealFolder := filepath.Join(withoutLinks(dir), relative)
	if withoutLinks(fromRealFolder) != withoutLinks(path) {
		return path
	}
	return relative
}

// absolute is filepath.Abs from the real working directory, from which the system follows "..".
func absolute(path string) string {
	working, err := os.Getwd()
	if err != nil || filepath.IsAbs(path) {
		return filepath.Clean(path)
	}
	return filepath.Join(withoutLinks(working), path)
}

// withoutLinks follows the symbolic links in the part of an absolute path that exists.
func withoutLinks(path string) string {
	resolved, err := filepath.EvalSymlinks(path)
	if err == nil {
		return resolved
	}
	parent := filepath.Dir(path)
	if parent == path {
		return path
	}
	return filepath.Join(withoutLinks(parent), filepath.Base(path))
}
