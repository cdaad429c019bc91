package verify

import "testing"

func TestNativeGang(t *testing.T) { checkShipped(t, "native-gang", 24) }
