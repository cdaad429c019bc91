package sweep

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/gangplan/gangplan/internal/format/parquet"
	"github.com/gangplan/gangplan/internal/format/staging"
)

// layOut links or copies the cells' tables into a Hive data set with one AXIS=VALUE level per axis.
func (s *Sweep) layOut(dir string) error {
	for i := range s.Cells {
		c := &s.Cells[i]
		to := filepath.Join(dir, PartitionOf(s.Axes, c.Values))
		for _, table := range TableFiles {
			from := filepath.Join(c.Dir, table)
			_, err := os.Stat(from)
			_, users := errors.AsType[*staging.Conflict](staging.Check(c.Dir, table))
			if users || errors.Is(err, os.ErrNotExist) {
				continue
			}
			if err := os.MkdirAll(to, 0o777); err != nil {
				return err
			}
			if err := link(from, filepath.Join(to, table)); err != nil {
				return err
			}
		}
	}
	return nil
}

// partitionColumn joins runs.parquet with the data set. The axes cannot: a folder has a value as
// it was written, 1m, where runs.parquet has the number, 60.
var partitionColumn = parquet.Column{
	Name: "data_dir", Doc: "the folder of the run's tables in data", Kind: parquet.String,
}

// PartitionOf returns the folder of a cell in the data set, with forward slashes.
func PartitionOf(axes []Axis, values []string) string {
	folders := make([]string, len(axes))
	for a := range axes {
		folders[a] = hiveName(axes[a].Name) + "=" + hiveName(values[a])
	}
	return strings.Join(folders, "/")
}

// longestName keeps directory names within file system limits.
const longestName = 100

// hiveName percent-encodes s as Hive does. A long name is truncated and gets a hash suffix.
func hiveName(s string) string {
	var b strings.Builder
	for _, c := range []byte(s) {
		switch {
		case c >= 'a' && c <= 'z', c >= 'A' && c <= 'Z', c >= '0' && c <= '9', strings.IndexByte("._+-", c) >= 0:
			b.WriteByte(c)
		default:
			fmt.Fprintf(&b, "%%%02X", c)
		}
	}
	name := b.String()
	if len(name) > longestName {
		cut := strings.TrimRight(name[:longestName-12], "%0123456789ABCDEF") // do not split a %XX
		name = cut + "-" + staging.Checksum([]byte(s))[:10]
	}
	return name
}

// link creates a hard link, or falls back to a copy.
func link(from, to string) error {
	if os.Link(from, to) == nil {
		return nil
	}
	return CopyFile(from, to)
}

// CopyFile copies a file to a path at which there is none yet.
func CopyFile(from, to string) error {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer in.Close()
	out, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, in)
	return errors.Join(err, out.Close())
}
