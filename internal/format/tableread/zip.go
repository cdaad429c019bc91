package tableread

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"path"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
)

// unzip returns the only file of a zip archive. It returns the archive itself if that is a workbook,
// or too damaged to tell.
func unzip(r io.Reader) (io.Reader, error) {
	data, err := io.ReadAll(r) // the index is at the end
	if err != nil {
		return nil, err
	}
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return bytes.NewReader(data), nil
	}
	var files []*zip.File
	var names []string
	for _, f := range archive.File {
		addedBySystem := strings.HasPrefix(f.Name, "__MACOSX/") || strings.HasPrefix(path.Base(f.Name), ".")
		switch {
		case f.Name == "[Content_Types].xml", strings.HasPrefix(f.Name, "xl/"):
			return bytes.NewReader(data), nil
		case f.Name == "mimetype":
			return nil, errors.New("it is an OpenDocument file: save it as xlsx or CSV")
		case !f.FileInfo().IsDir() && !addedBySystem:
			files, names = append(files, f), append(names, f.Name)
		}
	}
	if len(files) != 1 {
		return nil, fmt.Errorf("it is a zip archive with %s (%s): unzip it, and name one file", text.Count(len(files), "file"), text.Few(names, 3))
	}
	return files[0].Open()
}
