package kubernetes

import (
	"cmp"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
)

// noteMissedManager reports a dump of a running Kueue that lacks its configuration.
func (im *importer) noteMissedManager() {
	d := im.dump
	isLive := len(d.Queues) > 0 && d.Queues[0].T.Metadata.UID != ""
	if isLive && d.Configuration == nil {
		im.noticeWithRemedy(notice.KindNotImported, "kueue-namespace", "Kueue's configuration, with its readiness timeout",
			"dump again with --kueue-namespace "+cmp.Or(d.Installation().Namespace, "NAMESPACE"))
	}
}

// Span returns the time from the first submission to the last.
func (im *Import) Span() time.Duration {
	if len(im.Jobs) == 0 {
		return 0
	}
	return time.Duration(im.Jobs[len(im.Jobs)-1].Submit - im.Jobs[0].Submit)
}

// HasLittleHistory reports whether the jobs are too few, or too close in time, for a plan to rest on.
func (im *Import) HasLittleHistory() bool {
	const fewJobs, day = 75, 24 * time.Hour // a plan confirms a change on 30 jobs in the last 40 % of a log
	return len(im.Jobs) < fewJobs || im.Span() < day
}
