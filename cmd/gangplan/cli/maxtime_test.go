package cli

import (
	"compress/gzip"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/study/size"
)

func wantInHeadline(t *testing.T, line string, parts ...string) {
	t.Helper()
	_, headline := briefOf(t, line)
	for _, part := range parts {
		if !strings.Contains(headline, part) {
			t.Errorf("%s: the headline lacks %q: %s", line, part, headline)
		}
	}
}

func TestACapThatStopsNoJobSaysSo(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	site := inFolderWithSample(t) + " --policy backfill --set replays=1 --set maxTime=90d"
	wantInHeadline(t, "run "+site, "The cap stops no job, and a log cannot show")
	wantInHeadline(t, "size "+site+" --target p95<=6h", "The cap stops no job")
}

func TestACapOnOneTeamOfVenus(t *testing.T) {
	log := linesOfGzip(t, filepath.Join(publicTraces(t), "helios-venus/jobs.csv.gz"))
	ofTeam := slices.DeleteFunc(log[1:], func(row string) bool { return !strings.HasSuffix(row, ",vcKeu") })
	t.Chdir(t.TempDir())
	write(t, "venus.csv", log[0]+"\n"+strings.Join(ofTeam, "\n")+"\n")
	const site = "venus.csv --nodes 12x8 --policy backfill"

	wantInHeadline(t, "run "+site+" --set maxTime=24h --replays 5",
		"from 35h to 25h", "from 5.6h to 14h", "The cap stops 61 jobs, with 76% of the work.")
	wantInHeadline(t, "size "+site+" --target p95<=6h", "Buy at least 10 nodes")

	capped := answerOf[size.Answer](t, "size "+site+" --target p95<=6h --set maxTime=4h").Cap
	if hours := *capped.WithSeconds / 3600; capped.Nodes != 12 || hours < 21 || hours > 23 {
		t.Errorf("a cap of 4h takes %d nodes at a work delay of %.1fh, want 12 at 22h", capped.Nodes, hours)
	}
}

func linesOfGzip(t *testing.T, path string) []string {
	t.Helper()
	f, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()

	unpacked, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	text, err := io.ReadAll(unpacked)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Fields(string(text))
}
