//lint:file-ignore SA1019 This file checks that the deprecated names keep working.

package policies

var _ func(*Declaration, map[string]string) (string, string) = (*Declaration).Unheeded
