package slurm

import (
	"regexp"
	"strconv"
	"strings"
)

var (
	// gpuItem matches the items of a list of GRES whose name is gpu. Any other, such as nvme or gpumem:20g, is another resource.
	gpuItem = regexp.MustCompile(`^(?:gres[/:])?gpu\b`)
	// jobGPUs matches such an item if it is valid. It may lack its type and its count, and may name the devices, as in gpu:a100:2(IDX:0-1).
	jobGPUs = regexp.MustCompile(`^(?:gres[/:])?gpu(?::(\d{1,4})|:([^:=(]+):(\d{1,4})|:(\d*[A-Za-z][\w.-]*))?(?:\([^()]*\))?$`)
)

// ParseJobGRES reads the GPUs of a list such as gpu:a100:2,scratch:10, which does not say whether they are those of a node or of a job.
// gpuType is "" unless all GPUs are of one named type. It reports false if the list names no GPUs, or names them in any other form.
func ParseJobGRES(list string) (gpus int64, gpuType string, ok bool) {
	for _, item := range splitOutside(list, '(', ')') {
		item = strings.TrimSpace(item)
		if !gpuItem.MatchString(item) {
			continue
		}
		m := jobGPUs.FindStringSubmatch(item)
		if m == nil {
			return 0, "", false
		}

		count, kind := int64(1), m[2]+m[4]
		if digits := m[1] + m[3]; digits != "" {
			count, _ = strconv.ParseInt(digits, 10, 64)
		}
		if ok && kind != gpuType {
			kind = ""
		}
		gpus, gpuType, ok = gpus+count, kind, true
	}
	return gpus, gpuType, ok
}
