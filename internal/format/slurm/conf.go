package slurm

import (
	"io"
	"io/fs"
	"iter"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/format/decode"
)

var (
	include = regexp.MustCompile(`(?im)^[ \t]*include[ \t]+"?([^\s"#]+)`)
	// confOnly matches settings that no output of scontrol has at the start of a line in this form.
	confOnly = regexp.MustCompile(`(?im)^[ \t]*(ClusterName|SlurmctldHost|ControlMachine|SelectType|SchedulerType|PreemptType|PriorityType|NodeSet)[ \t]*=`)
)

// isConf reports whether a text is a slurm.conf, in which indentation means nothing. In the output of scontrol
// it continues a record.
func isConf(text string) bool {
	return confOnly.MatchString(text) && !strings.Contains(text, "Configuration data as of") || strings.Contains(text, originMark)
}

// originMark begins a comment that ExpandIncludes writes: the number and the file of the next line.
const originMark = "#\x01"

// linesOf yields the lines of a text, each with an empty record at its position.
func linesOf(file, text string) iter.Seq2[record, string] {
	return func(yield func(record, string) bool) {
		text := strings.ReplaceAll(text, "\u00a0", " ") // a copy from a web page has no-break spaces
		unindent, number := isConf(text), 0
		for line := range strings.SplitSeq(text, "\n") {
			number++
			if origin, isMark := strings.CutPrefix(line, originMark); isMark {
				digits, name, _ := strings.Cut(origin, " ")
				next, _ := strconv.Atoi(digits) // a mark of someone else's only shifts the positions
				file, number = name, next-1
				continue
			}
			if unindent {
				line = strings.TrimLeft(line, " \t")
			}
			if !yield(record{file: file, line: number, fields: map[string]string{}}, strings.TrimSuffix(line, "\r")) {
				return
			}
		}
	}
}

// Includes returns the paths that the Include lines of a text name.
func Includes(data []byte) (paths []string) {
	for _, m := range include.FindAllSubmatch(data, -1) {
		paths = append(paths, string(m[1]))
	}
	return paths
}

// mostIncluded bounds the files of one slurm.conf.
const mostIncluded = 1000

// ExpandIncludes returns the text of the file name of a folder, with the files that it includes from that folder
// in place of their Include lines, and the names of those. An Include of any other file stays. shown turns a
// name into the one for errors.
func ExpandIncludes(folder fs.FS, name, text string, shown func(name string) string) (expanded string, included []string) {
	var b strings.Builder
	seen := []string{name}
	var expand func(name, text string)
	expand = func(name, text string) {
		mark := func(line int) {
			b.WriteString(originMark + strconv.Itoa(line) + " " + strings.ReplaceAll(shown(name), "\n", " ") + "\n")
		}
		mark(1)
		for i, line := range strings.Split(text, "\n") {
			var parts []string
			if m := include.FindStringSubmatch(line); m != nil {
				parts = findIncluded(folder, path.Dir(name), m[1])
			}
			isFollowed := parts != nil
			for _, part := range parts {
				data, err := readLimited(folder, part)
				if err != nil || slices.Contains(seen, part) || len(seen) > mostIncluded {
					isFollowed = false
					continue
				}
				seen = append(seen, part)
				expand(part, string(data))
				mark(i + 2)
			}
			if !isFollowed {
				b.WriteString(line + "\n")
			}
		}
	}
	expand(name, text)
	return b.String(), seen[1:]
}

// findIncluded returns the files that a pattern names. An absolute one is that of the controller, so it matches
// by its longest ending that the folder has.
func findIncluded(folder fs.FS, dir, pattern string) []string {
	candidates := []string{path.Join(dir, pattern), path.Clean(pattern)}
	if path.IsAbs(pattern) {
		candidates = nil
		for parts := strings.Split(path.Clean(pattern), "/")[1:]; len(parts) > 0; parts = parts[1:] {
			candidates = append(candidates, path.Join(parts...))
		}
	}
	for _, candidate := range candidates {
		names, err := fs.Glob(folder, candidate)
		if err == nil && names != nil {
			return names
		}
	}
	return nil
}

func readLimited(folder fs.FS, name string) ([]byte, error) {
	info, err := fs.Stat(folder, name)
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() {
		return nil, fs.ErrInvalid
	}
	f, err := folder.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(decode.Text(limits.InputBytes.Reader(f)))
}
