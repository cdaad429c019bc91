// Package devices tracks the free share of each GPU of a node, as GPU-sharing schedulers do. A pod
// requests whole GPUs or a fraction of one. Fractions of several GPUs cannot be combined.
package devices
