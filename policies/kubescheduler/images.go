package kubescheduler

import (
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/sim"
)

// imageSet is a bit set of the first nodes of View.NodesWithImage, a list that only grows.
type imageSet struct {
	nodes []uint64
	size  int
}

// nodesWithImage returns the nodes that have a pod's image, or nil if ImageLocality is off.
func (k *binder) nodesWithImage(v sim.View, pod int32) []int32 {
	if !k.images {
		return nil
	}
	image, bytes := v.Image(v.JobOf(pod))
	if bytes == 0 {
		return nil
	}
	return v.NodesWithImage(image)
}

// markImage sets the bits of the nodes with a pod's image in an empty bit set. It keeps a copy only
// of a common image, since each job may have another.
func (k *binder) markImage(v sim.View, pod int32, nodesWithImage []int32, marks []uint64) {
	image, _ := v.Image(v.JobOf(pod))
	known := k.imageSets[image]
	copy(marks, known.nodes)
	for _, n := range nodesWithImage[known.size:] {
		marks[n>>6] |= 1 << (n & 63)
	}
	if len(nodesWithImage) > known.size+len(marks) {
		k.imageSets[image] = imageSet{append(known.nodes[:0], marks...), len(nodesWithImage)}
	}
}

// addImages adds the score of ImageLocality.
func (k *binder) addImages(v sim.View, pod int32, nodesWithImage []int32) {
	if len(nodesWithImage) == 0 {
		return
	}
	_, bytes := v.Image(v.JobOf(pod))
	share := float64(len(nodesWithImage)) / float64(max(len(nodesWithImage), hardware.InService(k.view).Count()))
	score := k.Profile.Weights[plugins.ImageLocality] * plugins.ImageScore(int64(float64(bytes)*share), 1)
	if score == 0 {
		return
	}
	k.markImage(v, pod, nodesWithImage, k.marks)
	for i := range k.list {
		if n := k.list[i].Node; k.marks[n>>6]>>(n&63)&1 == 1 {
			k.list[i].Rating += score
		}
	}
	clear(k.marks)
}
