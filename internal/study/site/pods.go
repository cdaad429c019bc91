package site

import (
	"context"
	"strconv"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

// inferPods gives smaller pods to the jobs of which the log has only a total of GPUs, if the recorded starts need the nodes that
// the guessed pods cannot use. The replay would otherwise queue those jobs beside idle GPUs.
func inferPods(ctx context.Context, c *cluster) (*cluster, error) {
	size := c.log.RecordedPodGPUs()
	if size == 0 {
		return c, nil
	}

	shown := c.facts.Shown
	shown.PodGPUs = strconv.FormatInt(size, 10)
	smaller, err := c.with(ctx, shown)
	if err != nil {
		return nil, err
	}

	// The size does not reach rows that constrain their pods, since the reader has divided those.
	if s := smaller.asLogged(); s == nil || s.RecordedPodGPUs() != 0 {
		return c, nil
	}
	return smaller, nil
}

// setPods states the size of pods that the log shows, unless the user has stated one.
func (c *cluster) setPods() error {
	if file.Or(c.given.Workload.Gang, file.Gang{}).GPUsPerPod != 0 {
		c.facts.Shown.PodGPUs = ""
	}
	if c.facts.Shown.PodGPUs == "" {
		return nil
	}
	return c.set("workload.gang.gpusPerPod", c.facts.Shown.PodGPUs)
}
