package levers

import (
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/study/launch"
)

// Instructions writes one direction of an edit, the change or its undo, into the file of Volcano, YuniKorn
// or Slurm. User text is formatted with %q, so that it stays within its line.
type Instructions struct {
	write func(file, format string, args ...any)
	file  string
	// seen says that an import has seen the site's settings. Without one, no line is ready for use.
	seen bool
}

// Instructions returns the writers of the change and of its undo into a file. seen says that an import has seen the site's
// settings.
func (e *Edit) Instructions(file string, seen bool) (do, undo Instructions) {
	return Instructions{e.write, file, seen}, Instructions{e.writeUndo, file, seen}
}

// Say writes words for the administrator, as a comment.
func (in Instructions) Say(format string, args ...any) { in.WriteWithPrefix("# ", format, args...) }

// configure writes lines of the scheduler's configuration.
func (in Instructions) configure(format string, args ...any) {
	if in.seen {
		in.WriteWithPrefix("", format, args...)
	} else {
		in.WriteWithPrefix("#   ", format, args...)
	}
}

// run writes a shell command, which may name only what an import has seen.
func (in Instructions) run(words ...string) { in.WriteWithPrefix("", "%s", launch.ShellLine(words)) }

// WriteWithPrefix writes a text with a prefix before each of its lines.
func (in Instructions) WriteWithPrefix(prefix, format string, args ...any) {
	for line := range strings.SplitSeq(fmt.Sprintf(format, args...), "\n") {
		in.write(in.file, "%s", prefix+line)
	}
}
