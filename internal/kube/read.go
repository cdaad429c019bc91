package kube

// Read copies the fields that a struct names. Unlike Dump.Decode it checks nothing else, and records no field as unknown
// or as modelled. The error is that of the YAML decoder.
func (o *Object) Read(into any) error { return o.node.Decode(into) }
