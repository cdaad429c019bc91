package verify

import "testing"

func TestFluid(t *testing.T) { checkShipped(t, "fluid", 6) }
