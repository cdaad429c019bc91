// Package tracetool summarises, filters and anonymises traces, for `trace inspect` and
// `trace convert`.
package tracetool
