# Many repositories on Kubernetes 1.29 or later: an indexed job scans them, a second job writes org.json and org.html.
# The claim spof-fleet (ReadWriteMany) holds repos.txt, perhaps org.yml, and the tool manifest that 'spof init' writes. Git must be able to clone what is listed.
# DOTNET_SDK_IMAGE names the official image of the .NET 10 SDK. No job can wait for another, so the merge is held back until it is let go:
#
#   envsubst '$DOTNET_SDK_IMAGE' < indexed-job.yml | kubectl replace --force --filename -
#   kubectl wait --for=condition=complete --timeout=6h job/spof-scan && kubectl patch job/spof-merge --patch '{"spec":{"suspend":false}}'
#
# Do the same again to resume: only what has changed, failed or was lost is scanned.
apiVersion: batch/v1
kind: Job
metadata: { name: spof-scan }
spec:
  completionMode: Indexed
  # A pod is told its index, but not how many there are: --shards below must say the same.
  completions: 4
  parallelism: 4
  backoffLimitPerIndex: 2
  podFailurePolicy:
    # A node that is drained or lost uses up no attempt.
    rules: [{ action: Ignore, onPodConditions: [{ type: DisruptionTarget, status: "True" }] }]
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      volumes: [{ name: fleet, persistentVolumeClaim: { claimName: spof-fleet } }]
      containers:
        - name: scan
          image: $DOTNET_SDK_IMAGE
          workingDir: /fleet
          volumeMounts: [{ name: fleet, mountPath: /fleet }]
          resources: { requests: { cpu: "2", memory: 4Gi } }
          command: [sh, -ec]
          args:
            - |
              dotnet tool restore
              exec dotnet spof fleet scan --repos repos.txt --work work --shard auto --shards 4 --jobs 2 --resume
---
apiVersion: batch/v1
kind: Job
metadata: { name: spof-merge }
spec:
  suspend: true
  backoffLimit: 2
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      volumes: [{ name: fleet, persistentVolumeClaim: { claimName: spof-fleet } }]
      containers:
        - name: merge
          image: $DOTNET_SDK_IMAGE
          workingDir: /fleet
          volumeMounts: [{ name: fleet, mountPath: /fleet }]
          resources: { requests: { cpu: "1", memory: 4Gi } }
          command: [sh, -ec]
          args:
            - |
              dotnet tool restore
              exec dotnet spof merge work -o org.json -o org.html -o text=- --fail-on none
