package tableread

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/klauspost/compress/zstd"
	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding/unicode"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/format/decode"
)

func open(data, sheet string) (*Reader, error) {
	src, err := Open(strings.NewReader(data), "t", limits.ScenarioBytes)
	if err != nil {
		return nil, err
	}
	return src.Table(func(cells []string) int { return min(1, Column(cells, "id")+1) }, sheet)
}

// dump returns the header and the rows with their lines, up to an error.
func dump(data, sheet string) string {
	r, err := open(data, sheet)
	if err != nil {
		return err.Error()
	}
	for out := fmt.Sprint(r.Header); ; {
		cells, err := r.Next()
		if err != nil {
			return err.Error()
		} else if cells == nil {
			return out
		}
		out += fmt.Sprintf(" %d%s", r.Line(), cells)
	}
}

func savings() map[string]string {
	const plain = "id,n\nZoë,1\nb,2\n"
	little, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(plain)
	big, _ := unicode.UTF16(unicode.BigEndian, unicode.UseBOM).NewEncoder().String(plain)
	z, _ := zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1))
	return map[string]string{
		"UTF-16LE": little, "UTF-16BE": big, "zstd": string(z.EncodeAll([]byte(plain), nil)),
		"semicolons": "id;n\r\nZoë;1\r\nb;2\r\n;\r\n", "CR and tabs": "id\tn\rZoë\t1\rb\t2",
		"pipes": "id | n\nZoë | 1\nb | 2\n(2 rows)\n", "quotes": "id, \"n\"\n\"Zoë\", \"1\"\nb,2,,\n",
		"JSON": "{\"jobs\": [\n{\"id\": \"Zo\\u00eb\", \"n\": 1},\n{\"n\": 2, \"id\": \"b\"}]}",
	}
}

func TestSavingsGiveTheSameRows(t *testing.T) {
	for name, data := range savings() {
		if got := dump(data, ""); got != "[id n] 2[Zoë 1] 3[b 2]" {
			t.Errorf("%s: %s", name, got)
		}
	}
}

func TestErrorsHaveTheirLine(t *testing.T) {
	for data, want := range map[string]string{
		"title\n\nid,n\na,1\n\"b\nb\",\"2\n\"\n\nc,3\n\"d\",4\ne\n":                        "t:11:1: 1 fields",
		"id,n\n" + strings.Repeat(strings.Repeat("a", 400)+",1\n", 200) + "a,\"b\nc,1\"\n": "t:202:3: this quote",
		"[{\"id\": 1},\n{\"id\": 2}":                                                       "t:2:10: the file ends inside",
		"[{\"id\": 1}]\n[{\"id\": 2}]":                                                     "t:2: cannot be read: something follows",
		zipMagic + "cut":                                                                   "t:1: cannot be read: not a valid xlsx",
	} {
		if got := dump(data, ""); !strings.HasPrefix(got, want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func workbook(t testing.TB) string {
	book := excelize.NewFile()
	_, err := book.NewSheet("jobs")
	err = cmp.Or(err, book.SetCellValue("Sheet1", "A1", "notes"),
		book.SetSheetRow("jobs", "A2", &[]any{"id", "at", "ran", "n"}),
		book.SetSheetRow("jobs", "A3", &[]any{"a", time.Date(2026, 3, 2, 9, 10, 7, 0, time.UTC), 36 * time.Hour, 1.234}))
	b, writeErr := book.WriteToBuffer()
	if err := cmp.Or(err, writeErr); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestWorkbook(t *testing.T) {
	for sheet, want := range map[string]string{
		"":       "[id at ran n] 3[a 2026-03-02T09:10:07 129600.000s 1.234]",
		"Sheet1": "[notes]", "x": `t:1: sheet: "x": the workbook has ["Sheet1" "jobs"]`,
	} {
		if got := dump(workbook(t), sheet); got != want {
			t.Errorf("sheet %q: %s", sheet, got)
		}
	}
}

// A cell without a style has that of its row or column, and a damaged sheet loses no rows silently.
func TestWorkbookStyles(t *testing.T) {
	const head = `<worksheet><cols><col min="2" max="2" style="1"/></cols><sheetData>` +
		`<row><c t="inlineStr"><is><t>id</t></is></c><c t="inlineStr"><is><t>at</t></is></c></row>` +
		`<row><c><v>1</v></c><c><v>46000</v></c></row>`
	for rest, want := range map[string]string{
		`<row r="4" s="1"><c r="A4"><v>46001</v></c></row></sheetData></worksheet>`: "[id at] 2[1 2025-12-09T00:00:00] 4[2025-12-10T00:00:00",
		"</sheetData></worksheet>\x00\x00":                                          "[id at] 2[1 2025-12-09T00:00:00]",
		`<row><c r="?"><v>2</v></c></row></sheetData></worksheet>`:                  "t:1: cannot be read: not a valid xlsx",
		`<row>`: "t:1: cannot be read: not a valid xlsx",
	} {
		book := excelize.NewFile()
		_, err := book.NewStyle(&excelize.Style{NumFmt: 22})
		book.Sheet.Clear()
		book.Pkg.Store("xl/worksheets/sheet1.xml", []byte(head+rest))
		b, writeErr := book.WriteToBuffer()
		if err := cmp.Or(err, writeErr); err != nil {
			t.Fatal(err)
		}
		if got := dump(b.String(), ""); !strings.HasPrefix(got, want) {
			t.Errorf("%s: %s", rest, got)
		}
	}
}

func TestNumbers(t *testing.T) {
	for s, want := range map[string]string{"3.6E+03": "3600", "5e-3": "0.005", "1,234.5": "1234.5", "1.234,5": "1234.5",
		"1 234,5": "1234.5", "1.234.567": "1234567", "0,125": "0.125", "1.234": "1.234", "-.5": "-0.5", "1,2,3": "1,2,3"} {
		r, _ := open("id,n\n", "")
		if got, err := r.Number(s); got != want || err != nil {
			t.Errorf("%s: %s, %v; want %s", s, got, err, want)
		}
	}
}

func TestDates(t *testing.T) {
	want := time.Date(2026, 3, 14, 21, 5, 0, 0, time.UTC)
	for _, s := range []string{"2026-03-14 21:05", "2026/3/14 21:05:00.000", "14.03.26 21:05", "3/14/2026, 9:05 pm", "14/03/2026 21:05",
		"14 Mar 2026 21:05", "2026-03-14 23:05:00+02", "2026-03-14T16:05:00-05:00", "Sat Mar 14 21:05:00 2026"} {
		r, _ := open("id;n\n"+s+";1", "")
		r.Notation.Columns = []int{0}
		if got, _, err := r.Date(s); !got.Equal(want) || err != nil {
			t.Errorf("%s: %v, %v", s, got, err)
		}
	}
}

func FuzzTable(f *testing.F) {
	for _, data := range savings() {
		f.Add(data)
	}
	f.Add(workbook(f))
	f.Add("id;n\n1.234,5e2;3/14/26 9:05 PM\n")
	f.Fuzz(func(t *testing.T, data string) {
		r, err := open(data, "")
		for cells := []string{}; err == nil && cells != nil; {
			r.Notation.Columns = []int{0, 1}
			if cells, err = r.Next(); cells != nil && len(cells) != len(r.Header) {
				t.Fatalf("row %q under %q", cells, r.Header)
			}
			for _, cell := range cells {
				_, _, _ = r.Date(cell)
				if s, err := r.Number(cell); err == nil && s != cell && strings.Trim(s, "-.0123456789") != "" {
					t.Fatalf("%q became %q", cell, s)
				}
			}
		}
		if e, ok := errors.AsType[*decode.Error](err); err != nil && (!ok || e.Line < 1) {
			t.Fatalf("error without a line: %v", err)
		}
	})
}

// strayCells returns a workbook in which each row below the header has a cell in the last column.
func strayCells(t *testing.T, rows int) string {
	sheet := `<worksheet><sheetData><row><c t="inlineStr"><is><t>id</t></is></c></row>`
	for y := 2; y < 2+rows; y++ {
		sheet += fmt.Sprintf(`<row><c><v>7</v></c><c r="XFD%d"><v>1</v></c></row>`, y)
	}
	book := excelize.NewFile()
	book.Sheet.Clear()
	book.Pkg.Store("xl/worksheets/sheet1.xml", []byte(sheet+"</sheetData></worksheet>"))
	b, err := book.WriteToBuffer()
	if err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestStrayCellsOfAWorkbook(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	if got := dump(strayCells(t, 2), ""); got != "[id] 2[7] 3[7]" {
		t.Errorf("two stray cells: %s", got)
	}
	_, err := open(strayCells(t, 2*maxFarCells/excelize.MaxColumns), "")
	if e, ok := errors.AsType[*decode.Error](err); !ok || e.Column != excelize.MaxColumns {
		t.Errorf("thousands of stray cells: %v, want an error in the last column", err)
	}
}

func TestEmptyLinesAreBounded(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const maxEmptyLines = 10_000_000
	limits.Jobs.Set(1)
	defer limits.Jobs.Set(0)
	if got := dump("id,n\n"+strings.Repeat("\n", 100_000)+"a,1\n", ""); got != "[id n] 100002[a 1]" {
		t.Errorf("many empty lines: %s", got)
	}
	r, _ := open("id,n\n"+strings.Repeat("\n", maxEmptyLines+1)+"a,1\n", "")
	if cells, err := r.Next(); err == nil {
		t.Errorf("too many empty lines gave %q", cells)
	}
	r, _ = open("id,n\n,\na,1\n", "")
	r.leftOut = maxEmptyLines
	if cells, err := r.Next(); err == nil {
		t.Errorf("too many empty rows gave %q", cells)
	}
}

func TestDurations(t *testing.T) {
	const refused = -1
	for cell, want := range map[string]time.Duration{
		"2w": 336 * time.Hour, "90 Min": 90 * time.Minute, "1 hour, 5 minutes": 65 * time.Minute, "1 day, 2:00:00": 26 * time.Hour,
		"1d02:00:00": 26 * time.Hour, "PT1.5H": 90 * time.Minute, "12.299999999999999s": 12300 * time.Millisecond,
		"1,5h": refused, "1h 30": refused, "5 02:03:04": refused, "-5m": refused, "3 months": refused, "5300w": refused,
	} {
		got, err := Duration(cell, second)
		if err != nil {
			got = refused
		}
		if got != int64(want) {
			t.Errorf("%s: %v, %v; want %v", cell, time.Duration(got), err, want)
		}
	}
	if unit := UnitInName("Power (W)") + TimeUnit("week"); unit != 0 {
		t.Errorf("a title has the unit %v", time.Duration(unit))
	}
}
