package staging

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// ChecksumFile is hidden, so that an import of its folder skips it.
const ChecksumFile = ".checksums.yaml"

// WriteListed is WriteFiles for the output of other programs, which has no signature of gangplan's. It lists
// their checksums, by which the next call recognises the files that it may replace.
func WriteListed(dir string, files []File) error {
	earlier, _ := os.ReadFile(filepath.Join(dir, ChecksumFile)) // absent before the first call
	list := File{Name: ChecksumFile}
	var all []File
	for _, f := range files {
		f.Replaces = strings.Fields(string(earlier))
		all = append(all, f)
		list.Data = fmt.Appendf(list.Data, "%s: %s\n", f.Name, Checksum(f.Data))
	}
	return WriteFiles(dir, append(all, list))
}
