package capacity

// On returns how many pods of a shape fit on one node, without updating the counts of domains.
func (x *Index) On(s Shape, node int32) int32 { return x.fit(&x.shapes[s], node) }
