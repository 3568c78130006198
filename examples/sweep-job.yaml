# Runs a sweep as a Kubernetes Indexed Job, one shard a pod. A pod that fails is replaced,
# and goes on where it was.
#
# Needed: an image with meshsim and a shell, and a volume that all pods can write to, with
# the scenario in it. When the job is complete:
#
#   meshsim sweep merge /work/part-* --out /work/all
apiVersion: batch/v1
kind: Job
metadata:
  name: sweep
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  backoffLimitPerIndex: 3
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: meshsim
          image: meshsim:0.1.0
          command: [sh, -c]
          args: # statuses 1 and 4: all runs are done, and not all passed
            - |
              meshsim sweep /work/my.toml --shard auto --shards 8 --workers 1 --out "/work/part-$JOB_COMPLETION_INDEX"
              case $? in 0 | 1 | 4) ;; *) exit 2 ;; esac
          resources:
            requests:
              cpu: "1" # as many as --workers: meshsim sees a limit, but not a request
              memory: 512Mi
          volumeMounts:
            - name: work
              mountPath: /work
      volumes:
        - name: work
          persistentVolumeClaim:
            claimName: sweep
