package sweep

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/format/upgrade"
	"github.com/gangplan/gangplan/internal/results/answer"
)

// The JSON of a cell is larger than the cell, and encoding/json holds a whole value several times.
// The index is therefore written and read one cell at a time.

// withFinding is a sweep as JSON has it. Read skips the answer and the finding, which depend on the chosen metrics.
type withFinding struct {
	*Sweep
	Finding  *Finding        `json:"finding"`
	Findings notice.Findings `json:"findings"`
	Answer   answer.Result   `json:"answer"`
}

// writeJSON writes what tableprint.WriteJSON would of a withFinding. The sweep must have a cell.
func (s *Sweep) writeJSON(w io.Writer, f *Finding) error {
	const list, cellIndent = "\n  \"cells\": [", "    "
	withoutCells := s.withMeansBesideCells()
	withoutCells.Cells = []Cell{}
	frame, err := tableprint.JSON(withFinding{&withoutCells, f, f.Answer.Findings, f.Answer.Result()})
	if err != nil {
		return err
	}
	head, tail, _ := bytes.Cut(frame, []byte(list))
	out := bufio.NewWriter(w) // it keeps the first error for Flush
	out.Write(head)
	out.WriteString(list)
	var cell bytes.Buffer
	e := json.NewEncoder(&cell)
	e.SetEscapeHTML(false)
	e.SetIndent(cellIndent, "  ")
	for i := range s.Cells {
		cell.Reset()
		s.Cells[i].Means = s.Cells[i].MeansOfReplays()
		if err := e.Encode(&s.Cells[i]); err != nil {
			return err
		}
		if i > 0 {
			out.WriteByte(',')
		}
		out.WriteString("\n" + cellIndent)
		out.Write(bytes.TrimSpace(cell.Bytes()))
	}
	out.WriteString("\n  ")
	out.Write(tail)
	return out.Flush()
}

// readJSON decodes an index, without its finding.
func readJSON(r io.Reader) (*Sweep, error) {
	d := json.NewDecoder(r)
	if err := expect(d, '{', "an object"); err != nil {
		return nil, err
	}
	s, others := &Sweep{}, map[string]json.RawMessage{}
	for d.More() {
		key, err := d.Token()
		if err != nil {
			return nil, err
		}
		if key == "cells" {
			s.Cells, err = readCells(d, string(others["apiVersion"]) == strconv.Quote(upgrade.Current))
		} else {
			var value json.RawMessage
			err = d.Decode(&value)
			others[key.(string)] = value // the decoder accepts no other key
		}
		if err != nil {
			return nil, err
		}
	}
	if err := expect(d, '}', "the end of the object"); err != nil {
		return nil, err
	}
	if _, err := d.Token(); err != io.EOF {
		return nil, errors.New("expected the end of the file")
	}
	delete(others, "answer")
	delete(others, "finding")
	frame, err := json.Marshal(others)
	if err != nil {
		return nil, err
	}
	frame, err = upgrade.Sweep(frame)
	if err != nil {
		return nil, err
	}
	return s, json.Unmarshal(frame, s)
}

func readCells(d *json.Decoder, isCurrent bool) (cells []Cell, err error) {
	if err := expect(d, '[', "a list of cells"); err != nil {
		return nil, err
	}
	for d.More() {
		var stored json.RawMessage
		if err := d.Decode(&stored); err != nil {
			return nil, err
		}
		if !isCurrent {
			stored = upgrade.Cell(stored)
		}

		var c Cell
		if err := json.Unmarshal(stored, &c); err != nil {
			return nil, err
		}
		cells = append(cells, c)
	}
	return cells, expect(d, ']', "the end of the cells")
}

// expect reads a bracket or a brace.
func expect(d *json.Decoder, delimiter json.Delim, what string) error {
	token, err := d.Token()
	if err != nil && err != io.EOF {
		return err
	}
	if token != delimiter {
		return errors.New("expected " + what)
	}
	return nil
}
