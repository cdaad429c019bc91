package slurm

import (
	"regexp"
	"strconv"
	"strings"
)

// jobGPUs matches a job's request of GPUs, which may lack its count and may name the devices, as in gpu:a100:2(IDX:0-1).
var jobGPUs = regexp.MustCompile(`^(?:gres[/:])?gpu:(?:(\d{1,4})|([^:=(]+):(\d{1,4})|([A-Za-z][\w.-]*))(?:\([^()]*\))?$`)

// ParseJobGRES reads the GPUs that a job has on each of its nodes from a list such as gpu:a100:2,scratch:10. gpuType is "" unless
// all GPUs are of one named type. It reports false if the list names no GPUs, or names them in any other form.
func ParseJobGRES(list string) (perNode int64, gpuType string, ok bool) {
	for _, item := range splitOutside(list, '(', ')') {
		item = strings.TrimSpace(item)
		m := jobGPUs.FindStringSubmatch(item)
		if m == nil {
			isOtherResource := strings.Contains(item, ":") && !strings.Contains(item, "gpu")
			if !isOtherResource {
				return 0, "", false
			}
			continue
		}

		count, kind := int64(1), m[2]+m[4]
		if digits := m[1] + m[3]; digits != "" {
			count, _ = strconv.ParseInt(digits, 10, 64)
		}
		if ok && kind != gpuType {
			kind = ""
		}
		perNode, gpuType, ok = perNode+count, kind, true
	}
	return perNode, gpuType, ok
}
