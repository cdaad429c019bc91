// Package uint128 provides the exact integer for GPU-time. In milli-GPU x ns, 64 bits overflow
// after about 5,000 GPU-hours.
package uint128
