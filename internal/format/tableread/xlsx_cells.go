package tableread

import (
	"bytes"
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"
)

// The library streams the values of a sheet, but gives the style of a cell only after it has parsed
// the whole sheet, into 500 bytes a cell. This file streams the styles too.

// cellStyle describes a cell of a sheet. Columns and rows count from 0.
type cellStyle struct {
	x, y   int
	style  int // its own, or else that of its row or column
	isText bool
}

// eachCell visits the cells of the sheet in the order of its file. It fails for a damaged sheet, at
// which the library's Rows only stops.
func (s *sheet) eachCell(visit func(cellStyle)) error {
	name, err := s.partName()
	if err != nil {
		return err
	}
	c := &sheetCursor{x: -1, y: -1}
	for d := s.open(name); c.err == nil; {
		token, err := d.Token()
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return err
		}
		if end, ok := token.(xml.EndElement); ok && end.Name.Local == "worksheet" {
			return nil // padding may follow
		}
		e, _ := token.(xml.StartElement)
		switch e.Name.Local {
		case "col":
			c.columns = append(c.columns, columnStyle{c.number(e, "min"), c.number(e, "max"), c.number(e, "style")})
		case "row":
			c.x, c.rowStyle = -1, c.number(e, "s")
			c.y = cmp.Or(c.number(e, "r"), c.y+2) - 1
		case "c":
			visit(c.nextCell(e))
		}
	}
	return c.err
}

// sheetCursor is a position in the XML of a sheet, where a row or a cell need not state its own.
type sheetCursor struct {
	x, y     int
	rowStyle int
	columns  []columnStyle
	err      error // the first
}

type columnStyle struct{ first, last, style int } // columns from 1

func (c *sheetCursor) nextCell(e xml.StartElement) cellStyle {
	c.x++
	if name := attribute(e, "r"); name != "" {
		column, _, err := excelize.CellNameToCoordinates(name)
		c.x, c.err = max(0, column-1), cmp.Or(c.err, err)
	}
	style := cmp.Or(c.number(e, "s"), c.rowStyle)
	for _, of := range c.columns {
		if of.first <= c.x+1 && c.x+1 <= of.last {
			style = cmp.Or(style, of.style)
		}
	}
	kind := attribute(e, "t")
	return cellStyle{c.x, c.y, style, kind == "s" || kind == "inlineStr"}
}

// number returns an attribute, or 0 if it is absent.
func (c *sheetCursor) number(e xml.StartElement, name string) int {
	n, err := strconv.Atoi(cmp.Or(strings.TrimSpace(attribute(e, name)), "0"))
	c.err = cmp.Or(c.err, err)
	return n
}

func attribute(e xml.StartElement, name string) string {
	for _, a := range e.Attr {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}

// open returns a decoder for a part of the workbook. A missing part is empty.
func (s *sheet) open(name string) *xml.Decoder {
	stored, _ := s.book.Pkg.Load(name)
	data, _ := stored.([]byte)
	d := xml.NewDecoder(bytes.NewReader(data))
	d.CharsetReader = s.book.CharsetReader
	return d
}

// partName follows the relationships from the package to the workbook, and from there to the sheet.
func (s *sheet) partName() (string, error) {
	workbook, err := s.related("", func(r relationship) bool { return strings.HasSuffix(r.Type, "/officeDocument") })
	if err != nil {
		return "", err
	}
	for _, entry := range s.book.WorkBook.Sheets.Sheet {
		if entry.Name == s.name {
			return s.related(workbook, func(r relationship) bool { return r.ID == entry.ID })
		}
	}
	return "", errors.New("the sheet is not listed")
}

type relationship struct {
	ID     string `xml:"Id,attr"`
	Type   string `xml:"Type,attr"`
	Target string `xml:"Target,attr"`
}

// related returns the name of a part to which another refers; "" stands for the package.
func (s *sheet) related(from string, matches func(relationship) bool) (string, error) {
	dir, file := path.Split(from)
	name := dir + "_rels/" + file + ".rels"
	var all struct{ Relationship []relationship }
	if err := s.open(name).Decode(&all); err != nil {
		return "", fmt.Errorf("%s: %w", name, err)
	}
	at := slices.IndexFunc(all.Relationship, matches)
	if at < 0 {
		return "", fmt.Errorf("%s: a relationship is missing", name)
	}
	target := strings.ReplaceAll(all.Relationship[at].Target, `\`, "/")
	if !path.IsAbs(target) {
		target = path.Join("/", dir, target)
	}
	return path.Clean(target)[1:], nil
}

// trimParts frees the spare capacity with which the library unpacks each part, and which doubles it.
// It returns the bytes of all parts.
func trimParts(book *excelize.File) (total int64) {
	for name, part := range book.Pkg.Range {
		if data, ok := part.([]byte); ok {
			book.Pkg.Store(name, bytes.Clone(data))
			total += int64(len(data))
		}
	}
	return total
}
