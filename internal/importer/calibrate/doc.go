// Package calibrate reads the output of nccl-tests and fits a fabric profile to it.
package calibrate
