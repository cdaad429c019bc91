package matrix

import (
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

// These paths are no fields of a scenario. An axis sets the size of the cluster with them, and keeps the jobs.
const (
	NodesPath = "nodes" // a number, or what the flag --nodes takes
	RacksPath = "racks"
)

// MayResize reports whether an axis on a path can change the number of GPUs. Only the resolved cells tell whether it does.
func MayResize(path string) bool {
	isWithin := func(field string) bool { return strings.HasPrefix(path+".", field+".") }
	return slices.ContainsFunc([]string{NodesPath, RacksPath, "cluster", "scale.cluster", "scale.nodes"}, isWithin)
}

// isCount reports whether a value of NodesPath is meant as a number, and not as a shape or a file.
func isCount(value string) bool {
	_, err := strconv.ParseFloat(value, 64)
	return err == nil
}

// withFilesFrom rewrites the files among the values of --vary nodes, so that their paths start at dir as those of a scenario do.
func withFilesFrom(dir, values string) string {
	list := strings.Split(values, ",")
	for i, value := range list {
		_, notShape := file.ParseShape(value)
		_, absent := os.Stat(value)
		if absent == nil && notShape != nil && !isCount(value) {
			list[i] = strconv.Quote(file.RelativePath(value, dir))
		}
	}
	return strings.Join(list, ",")
}
