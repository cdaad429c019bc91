package kubernetes

import (
	"cmp"
	"fmt"
	"maps"
	"strconv"
)

// fewValues is the most distinct values of a label that describes a kind of node.
const fewValues = 16

// shareLabels moves the labels that describe kinds of nodes to cluster.labelSets. A later job may
// select any label, so all are kept, and a real node has about a hundred.
func (im *importer) shareLabels() {
	nodes := im.file.Cluster.Nodes
	if len(nodes) <= fewValues {
		return
	}
	values := map[string]map[string]bool{}
	for i := range nodes {
		for key, value := range nodes[i].Labels {
			if seen := values[key]; len(seen) <= fewValues && !seen[value] {
				put(&seen, value, true)
				values[key] = seen
			}
		}
	}
	var individual []string
	for key, seen := range values {
		if len(seen) > fewValues {
			individual = append(individual, key)
		}
	}
	names, last := map[string]string{}, ""
	for i := range nodes {
		n, shared := &nodes[i], maps.Clone(nodes[i].Labels)
		n.Labels = nil
		for _, key := range individual {
			if value, ok := shared[key]; ok {
				put(&n.Labels, key, value)
				delete(shared, key)
			}
		}
		if len(shared) == 0 {
			continue
		}
		if !maps.Equal(shared, im.file.Cluster.LabelSets[last]) { // neighbours mostly have the same
			id := fmt.Sprint(shared)
			last = cmp.Or(names[id], "set-"+strconv.Itoa(len(names)+1))
			names[id] = last
			put(&im.file.Cluster.LabelSets, last, shared)
		}
		n.LabelSet = last
	}
}
