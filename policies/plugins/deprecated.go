package plugins

// Deprecated: use [Fleet.Score].
func (f *Fleet) Rate(w *PodRequest, node int32) int32 { return f.Score(w, node) }
