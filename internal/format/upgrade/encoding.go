package upgrade

import (
	"bufio"
	"bytes"
	"io"
	"regexp"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// GuessedEncoding is the encoding of an upgraded scenario, whose tables GuessText reads. No real encoding would do:
// a scenario did not say which one its tables have, and one file could mix two.
const GuessedEncoding = "v1alpha1"

// keepGuessingEncoding gives GuessedEncoding to a scenario that names a table.
func keepGuessingEncoding(root *yaml.Node) {
	for _, keys := range [][]string{{"workload", "trace"}, {"cluster", "from"}, {"reference", "cluster", "from"}, {"failures", "trace"}} {
		if decode.Child(root, keys...) != nil && decode.Child(root, "encoding") == nil {
			put(root, "encoding", scalar(root, GuessedEncoding))
		}
	}
}

// GuessText turns a table into UTF-8. Zero bytes among its first letters show UTF-16, and each cell that is not UTF-8 is
// Windows-1252.
func GuessText(r *bufio.Reader) io.Reader {
	var wide encoding.Encoding = encoding.Nop
	switch head, _ := r.Peek(4); {
	case len(head) < 4:
	case head[1] == 0 && head[3] == 0:
		wide = unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	case head[0] == 0 && head[2] == 0:
		wide = unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	}
	return &cellRecoder{in: bufio.NewReaderSize(decode.TextIn(r, wide), r.Size())}
}

const aroundCells = ",;|\t\"\r\n"

var tableCell = regexp.MustCompile("[^" + aroundCells + "]+")

// cellRecoder is a reader that recodes as many whole cells at a time as its buffer holds.
type cellRecoder struct {
	in      *bufio.Reader
	recoded bytes.Buffer
}

func (c *cellRecoder) Read(p []byte) (int, error) {
	if c.recoded.Len() > 0 {
		return c.recoded.Read(p)
	}
	cells, err := c.in.Peek(c.in.Size())
	if len(cells) == 0 {
		return 0, err
	}
	if last := bytes.LastIndexAny(cells, aroundCells); last >= 0 {
		cells = cells[:last+1]
	}

	if utf8.Valid(cells) {
		c.recoded.Write(cells)
	} else {
		c.recoded.Write(tableCell.ReplaceAllFunc(cells, GuessCell))
	}
	c.in.Discard(len(cells))
	return c.recoded.Read(p)
}

// GuessCell is GuessText for one cell of a table that is no text, as in Parquet.
func GuessCell(cell []byte) []byte {
	if !utf8.Valid(cell) {
		cell, _ = charmap.Windows1252.NewDecoder().Bytes(cell) // it refuses no byte
	}
	return cell
}
