package traces

import (
	"errors"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/format/upgrade"
)

func TestEncodings(t *testing.T) {
	const (
		header = "id,submit_seconds,duration_seconds,gpus,queue,Gr\xf6\xdfe\n"
		first  = header + "a,0,1,1,q,\xe4\n" // its last column is not read
		gbk    = "\xca\xd3\xbe\xf5"
	)
	for name, c := range map[string]struct {
		text, encoding string
		queue          string // of the last job
		line           int    // of the error
	}{
		"UTF-8":                 {text: first + "b,1,1,1,视觉,", queue: "视觉"},
		"a replacement letter":  {text: first + "b,1,1,1,\ufffd,", queue: "\ufffd"},
		"GBK":                   {text: first + "b,1,1,1," + gbk + ",", encoding: "gbk", queue: "视觉"},
		"Windows-1250":          {text: first + "b,1,1,1,j\xeazyk,", encoding: "windows-1250", queue: "język"},
		"a mark wins":           {text: "\ufeff" + first + "b,1,1,1,视觉,", encoding: "gbk", queue: "视觉"},
		"an old scenario":       {text: first + "b,1,1,1," + gbk + ",", encoding: upgrade.GuessedEncoding, queue: "ÊÓ¾õ"},
		"no encoding":           {text: first + "b,1,1,1," + gbk + ",", line: 3},
		"no value is UTF-8":     {text: header + "a,0,1,1," + gbk + ",\nb,1,1,1," + gbk + ",", line: 2},
		"the wrong encoding":    {text: first + "b,1,1,1,Zo\xeb,", encoding: "utf-8", line: 3},
		"a number":              {text: first + "b,1,1\xa0000,1,q,", line: 3},
		"the unit of a title":   {text: "submit_seconds,duration (\xb5s),gpus\n0,1,1", line: 1},
		"UTF-16 without a mark": {text: "i\x00d\x00", line: 1},
		"JSON with an escape":   {text: `{"submit_seconds": 0, "duration_seconds": 1, "gpus": 1, "queue": "\/` + gbk + `"}`, line: 1},
		"a job's name in sacct": {text: "JobID|JobName|Submit|Start|End|AllocTRES\n" +
			"1|\xe4|2026-03-02T00:00:00|2026-03-02T00:00:00|2026-03-02T01:00:00|gres/gpu=1,node=1"},
	} {
		log, err := Read(strings.NewReader(c.text), "t", "", Options{Encoding: c.encoding, SkipBadRows: true})
		e, _ := errors.AsType[*Error](err)
		switch {
		case c.line > 0 && (e == nil || e.Line != c.line || !strings.Contains(e.Msg, "--encoding")):
			t.Errorf("%s: error %v, want one in line %d that names the flag", name, err, c.line)
		case c.line == 0 && err != nil:
			t.Errorf("%s: %v", name, err)
		case c.line == 0 && log.Jobs[len(log.Jobs)-1].Queue != c.queue:
			t.Errorf("%s: queue %q, want %q", name, log.Jobs[len(log.Jobs)-1].Queue, c.queue)
		}
	}
}

func TestScanObeysTheLimitOnJobs(t *testing.T) {
	limits.Jobs.Set(2)
	defer limits.Jobs.Set(0)
	for rows, isRefused := range map[int]bool{2: false, 3: true} {
		text := "submit_seconds,duration_seconds,gpus\n" + strings.Repeat("0,1,1\n\n", rows)
		_, err := Scan(strings.NewReader(text), "t", "", Options{}, func(*job) {})
		if (err != nil) != isRefused {
			t.Errorf("%d rows: error %v", rows, err)
		}
	}
}
