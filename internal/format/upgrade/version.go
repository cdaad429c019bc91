package upgrade

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
)

// The values of apiVersion.
const (
	Current = "gangplan/v1"
	alpha   = "gangplan/v1alpha1"
)

var laterVersion = regexp.MustCompile(`^gangplan/v([2-9]|[1-9]\d+)((alpha|beta)\d+)?$`)

// IsOwn reports whether an apiVersion is that of some gangplan, also a later one.
func IsOwn(apiVersion string) bool { return strings.HasPrefix(apiVersion, "gangplan/v") }

// ErrLater is the remedy with which the error of RefuseLater ends.
var ErrLater = errors.New("install a later gangplan")

// RefuseLater returns an error for the apiVersion of a later gangplan, whose fields may mean something else.
func RefuseLater(apiVersion string) error {
	if !laterVersion.MatchString(apiVersion) {
		return nil
	}
	return fmt.Errorf("%s is newer than %s, which this gangplan reads: %w", apiVersion, Current, ErrLater)
}
