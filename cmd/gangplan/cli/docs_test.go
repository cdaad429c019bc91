package cli

import (
	"bytes"
	"cmp"
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// pages returns the text of every page of the manual, and of the READMEs beside the code, by its path.
func pages(t *testing.T) map[string]string {
	t.Helper()
	found := map[string]string{}
	patterns := []string{"*.md", "docs/*.md", "docs/*/*.md", "testdata/conformance/*.md", "*/README.md", "internal/*/*/README.md"}
	for _, pattern := range patterns {
		files, err := filepath.Glob("../../../" + pattern)
		if err != nil || len(files) == 0 {
			t.Fatalf("no page matches %s: %v", pattern, err)
		}
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			found[file] = string(text)
		}
	}
	return found
}

// TestDocs runs every command of a console block and compares its output. It understands
// `# exits with N` and continuation lines, but no pipe. A line "…" stands for the start or the end of an output. The commands
// of a page share a folder that has the repository's testdata and the files that the page says to save.
// GANGPLAN_UPDATE=1 rewrites the blocks.
func TestDocs(t *testing.T) {
	if testing.Short() {
		t.Skip("runs every example of the manual")
	}
	ran := 0
	for file, text := range pages(t) {
		folder := scratchCheckout(t)
		for _, m := range savedFile.FindAllStringSubmatch(text, -1) {
			write(t, filepath.Join(folder, m[1]), m[2])
		}
		for _, command := range inlineCommands(text) {
			t.Run(filepath.Base(file)+"/"+command, func(t *testing.T) {
				t.Chdir(folder)
				gangplan(t, exitOK, words(command)...)
			})
		}
		for _, block := range consoleBlocks(text) {
			ran++
			t.Run(filepath.Base(file)+"/"+block.command, func(t *testing.T) { block.check(t, file, folder) })
		}
	}
	if ran == 0 {
		t.Error("no console block was found")
	}
}

// inlineCommands returns the arguments of the commands in running text whose input exists: it is an
// example of the manual, the page says to save it, or it is only a shape of nodes.
func inlineCommands(text string) (commands []string) {
	inputs := []string{"docs/", "testdata/watch/", "--nodes "}
	for _, saved := range savedFile.FindAllStringSubmatch(text, -1) {
		inputs = append(inputs, regexp.QuoteMeta(saved[1]))
	}
	inline := regexp.MustCompile("`gangplan ([a-z -]+ (?:" + strings.Join(inputs, "|") + ")[^`]*)`")
	for _, m := range inline.FindAllStringSubmatch(text, -1) {
		commands = append(commands, m[1])
	}
	return commands
}

// scratchCheckout returns a writable folder with links to the repository's files.
func scratchCheckout(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	for _, name := range []string{"testdata", "docs", "README.md"} {
		top, err := filepath.Abs(filepath.Join("../../..", name))
		if err != nil {
			t.Fatal(err)
		}
		if err := os.Symlink(top, filepath.Join(dir, name)); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// consoleBlock is a command of the docs and the output printed under it.
type consoleBlock struct {
	command, want string
}

func consoleBlocks(text string) []consoleBlock {
	var blocks []consoleBlock
	for {
		_, rest, ok := strings.Cut(text, "```console\n")
		if !ok {
			return blocks
		}
		var body string
		body, text, _ = strings.Cut(rest, "```")
		for _, part := range strings.Split("\n"+body, "\n$ ")[1:] {
			command, want, _ := strings.Cut(strings.ReplaceAll(part, "\\\n", "\x00"), "\n")
			blocks = append(blocks, consoleBlock{strings.ReplaceAll(command, "\x00", "\\\n"), strings.ReplaceAll(want, "\x00", "\\\n")})
		}
	}
}

// words takes a command line apart as a shell does; text in single quotes is one word.
func words(line string) []string {
	var out []string
	for i, part := range strings.Split(strings.ReplaceAll(line, "\\\n", " "), "'") {
		switch fields := strings.Fields(part); {
		case i%2 == 1:
			out = append(out, part)
		default:
			out = append(out, fields...)
		}
	}
	return out
}

func (b consoleBlock) check(t *testing.T, file, folder string) {
	file, _ = filepath.Abs(file)
	t.Chdir(folder)
	line, comment, _ := strings.Cut(b.command, " # ")
	want := exitOK
	if _, code, ok := strings.Cut(comment, "exits with "); ok {
		want = int(code[0] - '0')
	}
	args := words(line)
	if args[0] != "gangplan" {
		t.Fatalf("expected a gangplan command")
	}
	var out, errOut bytes.Buffer
	if code := execute(context.Background(), args[1:], strings.NewReader(""), &out, &errOut); code != want {
		t.Fatalf("exit code %d: %s", code, errOut.String())
	}
	got := b.shownPart(strings.Trim(out.String(), "\n"))
	switch {
	case trimRight(got) == trimRight(strings.Trim(b.want, "\n")):
	case os.Getenv("GANGPLAN_UPDATE") != "":
		b.rewrite(t, file, got)
	default:
		t.Errorf("prints\n%s\nbut the docs say\n%s", got, b.want)
	}
}

// shownPart returns the part of an output that the block shows. If the block begins with a line "…", that part begins at the
// headline. If the block ends with a line "…", the part has as many paragraphs as the block, and as many lines of the last one.
// Counting by paragraph keeps a table whole when the headline above it gains a line.
func (b consoleBlock) shownPart(output string) string {
	want, beginsAtHeadline := strings.CutPrefix(strings.Trim(b.want, "\n"), "…\n")
	if beginsAtHeadline {
		output = "…\n" + fromHeadline(output)
		want = "…\n" + want
	}
	want, isCut := strings.CutSuffix(want, "\n…")
	if !isCut {
		return output
	}

	wanted, paragraphs := strings.Split(want, "\n\n"), strings.Split(output, "\n\n")
	last := min(len(wanted), len(paragraphs)) - 1
	lines := strings.Split(paragraphs[last], "\n")
	shown := min(len(lines), strings.Count(wanted[len(wanted)-1], "\n")+1)
	for shown < len(lines) && strings.HasPrefix(lines[shown-1], "> ") && !strings.HasSuffix(lines[shown-1], ".") {
		shown++ // a sentence of the headline goes on
	}
	paragraphs[last] = strings.Join(lines[:shown], "\n")
	return strings.Join(paragraphs[:last+1], "\n\n") + "\n…"
}

// fromHeadline drops the lines above the first one that begins with "> ". It returns an output without such a line whole.
func fromHeadline(output string) string {
	if _, rest, found := strings.Cut("\n"+output, "\n> "); found {
		return "> " + rest
	}
	return output
}

// rewrite puts what the command prints into its block.
func (b consoleBlock) rewrite(t *testing.T, file, got string) {
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	head := "$ " + b.command + "\n"
	blank := b.want[len(strings.TrimRight(b.want, "\n")):]
	if b.want == "" {
		blank = "\n"
	}
	fresh := strings.Replace(string(text), head+b.want, head+trimRight(got)+blank, 1)
	if err := os.WriteFile(file, []byte(fresh), 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestDocsLinks(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	link := regexp.MustCompile(`\]\(([^):#]*)(?:#([^)]+))?\)`)
	all := pages(t)
	for file, text := range all {
		for _, m := range link.FindAllStringSubmatch(text, -1) {
			target := filepath.Join(filepath.Dir(file), cmp.Or(m[1], filepath.Base(file)))
			heading := regexp.MustCompile(`(?im)^#+ ` + strings.ReplaceAll(m[2], "-", "[ -]") + `\??$`)
			if _, err := os.Stat(target); err != nil || m[2] != "" && !heading.MatchString(all[target]) {
				t.Errorf("%s: broken link %s", file, m[0])
			}
		}
	}
}

var (
	fence     = regexp.MustCompile("(?ms)^```([a-z]*)\n(.*?)^```$")
	savedFile = regexp.MustCompile("as `(\\w+\\.\\w+)`.*\n\n```[a-z]+\n([^`]*)```")
)

func write(t *testing.T, name, text string) {
	t.Helper()
	if text == "" {
		t.Fatalf("no content for %s", name)
	}
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// trimRight drops blanks at the ends of lines, which editors remove.
func trimRight(s string) string {
	lines := strings.Split(s, "\n")
	for i := range lines {
		lines[i] = strings.TrimRight(lines[i], " ")
	}
	return strings.Join(lines, "\n")
}
