package kube

import "github.com/gangplan/gangplan/internal/model/kueueversion"

// kueueGates are the known names of Kueue's feature gates, modelled or not. Newer releases add
// gates, so an unknown name is an error only if it is a near miss.
var kueueGates = kueueversion.GateNames()
