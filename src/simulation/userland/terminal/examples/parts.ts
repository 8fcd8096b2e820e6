/** A file's name and its text. */
export type Example = readonly [name: string, text: string];

/**
 * Builds an example that starts with comments on what it does and how to check that, in English and then in Korean. The
 * Manifest panel shows only those in the current language.
 */
export const example = (name: string, english: string, korean: string, manifest: string): Example => [
  name,
  `${`${english}\n${korean}`.replaceAll(/^/gm, '# ')}\n${manifest}`,
];

/** The `resources` of a Deployment's container, as YAML indented to the level of `image`. */
export const requests = `        resources:
          requests:
            cpu: 100m
            memory: 64Mi
          limits:
            cpu: 500m
            memory: 128Mi
`;

export const deployment = (name: string, image: string, replicas: number, more = ''): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
  labels:
    app: ${name}
spec:
  replicas: ${replicas}
  selector:
    matchLabels:
      app: ${name}
  template:
    metadata:
      labels:
        app: ${name}
    spec:
      containers:
      - name: ${name}
        image: ${image}
${more}`;

/** The `ports` of a container that listens on this port. */
export const listens = (port: number): string => `        ports:
        - containerPort: ${port}
`;

/** `targetPort`: where the Pods listen. */
export const service = (name: string, targetPort = 80): string => `apiVersion: v1
kind: Service
metadata:
  name: ${name}
spec:
  selector:
    app: ${name}
  ports:
  - port: 80
    targetPort: ${targetPort}
`;

export const pod = (name: string, image: string, more = ''): string => `apiVersion: v1
kind: Pod
metadata:
  name: ${name}
spec:
  containers:
  - name: main
    image: ${image}
${more}`;

export const documents = (...texts: readonly string[]): string => texts.join('---\n');
