// Command gangplan replays a job trace on a modelled GPU cluster under several scheduling policies.
package main
