package staging

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"regexp"
	"slices"
)

const stampPrefix = "written by gangplan, sha256:"

var stampPattern = regexp.MustCompile(stampPrefix + `([0-9a-f]{64})(?: \(([a-z ]+)\))?`)

var stampLine = regexp.MustCompile(`(?m)^ *# ` + stampPrefix + `[0-9a-f]{64}( \([a-z ]+\))?\n`)

// Checksum returns the SHA-256 of data in hexadecimal.
func Checksum(data []byte) string { return fmt.Sprintf("%x", sha256.Sum256(data)) }

// Stamp adds a comment with its checksum to a picture, page or scenario, so that a command can
// tell whether the user has edited it. Other formats are returned as they are.
func (f Format) Stamp(data []byte) []byte { return f.stamp(data, "") }

func (f Format) stamp(data []byte, by Command) []byte {
	at := -1
	switch f {
	case scenario:
		data = stampLine.ReplaceAll(data, nil) // of the scenario that this one was derived from
		if len(data) > 0 && !bytes.HasSuffix(data, []byte("\n")) {
			data = append(data, '\n') // or else the stamp would become a part of the last value
		}
		at = len(data)
	case patches, undo, changes, quotas, helmCheck, HTML, Markdown:
		at = len(data)
	case SVG:
		at = bytes.LastIndex(data, []byte("</svg>"))
	case PDF:
		at = bytes.LastIndex(data, []byte("startxref")) // after every recorded offset
	case PNG:
		at = bytes.LastIndex(data, []byte("\x00\x00\x00\x00IEND"))
	}
	if at < 0 {
		return data
	}
	return slices.Concat(data[:at], f.comment(Checksum(data), by), data[at:])
}

// comment returns the stamp of a checksum, or nil if the format has no stamps.
func (f Format) comment(checksum string, by Command) []byte {
	text := stampPrefix + checksum
	if by != "" {
		text += " (" + string(by) + ")"
	}
	switch f {
	case scenario, patches, undo, changes, quotas, helmCheck:
		return []byte("# " + text + "\n")
	case SVG, HTML, Markdown:
		return []byte("<!-- " + text + " -->\n")
	case PDF:
		return []byte("% " + text + "\n")
	case PNG:
		chunk := []byte("tEXtComment\x00" + text)
		length := binary.BigEndian.AppendUint32(nil, uint32(len(chunk)-len("tEXt")))
		return binary.BigEndian.AppendUint32(append(length, chunk...), crc32.ChecksumIEEE(chunk))
	}
	return nil
}

// readStamp reports whether data has a stamp, whether it is unchanged since it was stamped, and the
// command that the stamp names.
func (f Format) readStamp(data []byte) (stamped, unchanged bool, by Command) {
	found := stampPattern.FindSubmatch(data)
	if found == nil {
		return false, false, ""
	}
	checksum, by := string(found[1]), Command(found[2])
	return true, Checksum(bytes.Replace(data, f.comment(checksum, by), nil, 1)) == checksum, by
}
