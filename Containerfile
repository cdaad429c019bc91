# The image that `gangplan sweep plan -o indexed-job` names; see docs/guides/sweep.md.
#   docker build -f Containerfile -t gangplan .
FROM golang:1.27 AS build
WORKDIR /src
COPY go.mod go.sum ./
RUN go mod download
COPY . .
RUN CGO_ENABLED=0 go build -trimpath -o /gangplan ./cmd/gangplan

FROM scratch
COPY --from=build /gangplan /usr/local/bin/gangplan
ENV PATH=/usr/local/bin
WORKDIR /sweep
ENTRYPOINT ["gangplan"]
