//go:build 386 || arm || mips || mipsle

package parquet

import (
	"bytes"
	"errors"
	"testing"
)

func Test32BitBuildsReturnUnsupported(t *testing.T) {
	if err := StreamParquet(&bytes.Buffer{}, nil, nil, func(*Table) bool { return false }); !errors.Is(err, ErrUnsupported) {
		t.Errorf("stream: %v", err)
	}
	if _, _, err := ReadParquet(bytes.NewReader(nil), 0); !errors.Is(err, ErrUnsupported) {
		t.Errorf("read: %v", err)
	}
	if _, _, err := OpenParquet("x.parquet"); !errors.Is(err, ErrUnsupported) {
		t.Errorf("open: %v", err)
	}
}
