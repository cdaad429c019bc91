package launch

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// The maximum number of shards per engine.
const (
	githubMatrixJobs  = 256
	slurmDefaultArray = 1001 // MaxArraySize unless slurm.conf raises it
	slurmLargestArray = 4_000_001
	indexedJobIndexes = 100_000
)

var (
	partitions = regexp.MustCompile(`^[\w.,:+@-]*$`)
	objectName = regexp.MustCompile(`^[a-z0-9]([a-z0-9-]*[a-z0-9])?(\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*$`)
	imageName  = regexp.MustCompile(`^[\w.:/@-]+$`)
	memory     = regexp.MustCompile(`^[0-9]*\.?[0-9]+([KMGTPE]i|[kMGTPE]|[eE][0-9]+)?$`)
)

// checkText rejects line breaks, which no quoting can contain inside a comment.
func (j *Job) checkText() error {
	breaksLine := func(r rune) bool { return unicode.In(r, unicode.Cc, unicode.Zl, unicode.Zp) }
	for _, f := range [][2]string{
		{"file", j.Study}, {"out", j.Out}, {"claim", j.Claim}, {"partition", j.Partition},
		{"image", j.Image}, {"queue-name", j.Queue},
	} {
		if strings.ContainsFunc(f[1], breaksLine) || !utf8.ValidString(f[1]) {
			return fmt.Errorf("--%s %q: expected text without control characters", f[0], f[1])
		}
	}
	return nil
}

func (j *Job) checkShards(most int, engine string) error {
	if j.Shards > most {
		return fmt.Errorf("--shards %d: %s takes at most %d; use fewer shards and a higher --parallel",
			j.Shards, engine, most)
	}
	return nil
}

func (j *Job) checkKubernetes() error {
	const name = "expected a name of at most %d lowercase letters, digits, dashes and dots"
	switch {
	case !memory.MatchString(j.Quantity()):
		return fmt.Errorf("--memory %q: expected an amount of bytes such as 512Mi or 2Gi", j.Memory)
	case !imageName.MatchString(j.Image):
		return fmt.Errorf("--image %q: expected an image such as registry/gangplan:1", j.Image)
	case !objectName.MatchString(j.Claim) || len(j.Claim) > 253:
		return fmt.Errorf("--claim %q: "+name, j.Claim, 253)
	case j.Queue != "" && !objectName.MatchString(j.Queue) || len(j.Queue) > 63:
		return fmt.Errorf("--queue-name %q: "+name, j.Queue, 63)
	}
	return j.checkShards(indexedJobIndexes, "an Indexed Job")
}

// Quantity returns the memory as Kubernetes writes it: 2Gi for 2GiB.
func (j *Job) Quantity() string { return strings.TrimSuffix(j.Memory, "B") }

func (j *Job) checkSlurm() error {
	if !partitions.MatchString(j.Partition) {
		return fmt.Errorf("--partition %q: expected names of partitions, as in gpu,debug", j.Partition)
	}
	return j.checkShards(slurmLargestArray, "a Slurm array")
}

func (j *Job) checkGitHub() error {
	for _, path := range []string{j.Study, j.Out} {
		if strings.Contains(path, "${{") {
			return fmt.Errorf("%q: GitHub would evaluate ${{ in this path; choose another name", path)
		}
	}
	if strings.ContainsAny(j.Out, "*?[") || strings.IndexAny(j.Out, "!#~") == 0 {
		return fmt.Errorf("--out %q: GitHub would read this as a pattern; choose another name", j.Out)
	}
	return j.checkShards(githubMatrixJobs, "a GitHub matrix")
}

// Warning says why an engine in its default configuration would refuse the launcher, or is empty.
func (j *Job) Warning(format string) string {
	if format != "slurm" || j.Shards <= slurmDefaultArray {
		return ""
	}
	return fmt.Sprintf("%d shards exceed Slurm's default MaxArraySize of %d; "+
		"check `scontrol show config` or use fewer", j.Shards, slurmDefaultArray)
}
