package classkey

import "encoding/binary"

// A Key is a sequence of values. Its users keep one as a buffer, and look it up as a string.
type Key []byte

// Add appends numbers.
func (k *Key) Add(values ...int64) {
	for _, v := range values {
		*k = binary.AppendVarint(*k, v)
	}
}

// Add32 is Add for indexes and counts.
func (k *Key) Add32(values ...int32) {
	for _, v := range values {
		*k = binary.AppendVarint(*k, int64(v))
	}
}

// AddNames appends each name with its length.
func (k *Key) AddNames(names ...string) {
	for _, name := range names {
		k.Add(int64(len(name)))
		*k = append(*k, name...)
	}
}

// AddFlags appends up to eight flags.
func (k *Key) AddFlags(flags ...bool) {
	var set byte
	for i, flag := range flags {
		if flag {
			set |= 1 << i
		}
	}
	*k = append(*k, set)
}
