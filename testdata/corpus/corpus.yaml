# gangplan's own regression gate. Every metric and every digest must equal its baseline. After an
# intended change of behaviour, run `make golden` and give the reason in the commit.
apiVersion: gangplan/v1
kind: Corpus
tolerance: exact
metrics: {digest: exact}
scenarios:
  contention: {seeds: 3}
