import { anyTerm, controlTools, networkRuleTerms } from "#src/analysis/inference/names/control-tools.ts";
import type { SupportRole } from "../evidence.ts";

interface RoleFacts {
  readonly reason: string;
  /** Matches the names and images that suggest the role. */
  readonly names?: RegExp;
  /**
   * `component`: it keeps a type and its calls. `shape`: it's a plain shape. By default, it's a plain shape in a
   * diagram, and is listed as skipped in a deployment.
   */
  readonly shownAs?: "component" | "shape";
  /** The type that it has instead of a shape, if a line joins it to a component. That line carries no traffic. */
  readonly storeKind?: string;
}

/** A name that matches several roles has the first of them. */
export const supportRoles: Readonly<Record<SupportRole, RoleFacts>> = {
  network: {
    reason: "Only configures the network",
    names: anyTerm(`${networkRuleTerms} firewall-rules? route-tables? (?:private|vpc|interface)-endpoints?$
      private-link$ peering$ network-interfaces?$ ^(?:eni|nic)$ private-dns-zones?`),
    shownAs: "shape",
  },
  control: { reason: "Scales, secures, or configures the system", names: controlTools },
  volume: {
    reason: "Volume of another component",
    names: anyTerm("pvcs? ^pv pv$ persistent-volumes?(?:claim)? ^volume volumes?$ storage-class"),
    storeKind: "block-storage",
  },
  agent: {
    reason: "Telemetry agent",
    names: anyTerm(`(?:node|nginx|blackbox|statsd|jmx|dcgm|prometheus|metrics|mysqld)-exporter ^alloy$ cadvisor
      metrics-server (?:datadog|dd|newrelic|instana|grafana|cloudwatch|elastic)-agent`),
  },
  admin: {
    reason: "Admin tool",
    names: anyTerm(`grafana kibana adminer pgadmin pgweb pghero phpmyadmin cloudbeaver dbgate mongo-express mongoku
      redis-insight kafdrop kafka-ui kowl akhq ^(?:cp-enterprise-)?control-center flower$ bull-board cerebro dejavu
      elastichq attu portainer dozzle swagger-(?:ui|editor) admin-tools temporal-(?:ui|web) prisma-studio
      (?:kubernetes|k8s|traefik)-dashboard kiali redpanda(?:data)?-console vectorized-console uptime-kuma`),
  },
  development: {
    reason: "Development tool",
    names: anyTerm(`mailhog mailpit maildev mailcatcher smtp4dev inbucket storybook ngrok stripe-cli devcontainer
      playwright$ cypress sonarqube sonar-scanner qodana codeclimate semgrep eslint rubocop phpstan golangci-lint`),
  },
  tests: {
    reason: "Runs tests",
    names: anyTerm("^(?:(?:unit|integration|e2e)-)?tests?(?:-runner)?$ ^(?:e2e|sut|lint)$ tests$"),
  },
  code: {
    reason: "Code or packaging",
    names: anyTerm(`^(?:shared|common)-(?:packages?|lib(?:s|rary|raries)?|code|modules?|types|utils)$
      ^(?:docker-(?:compose(?:-ya?ml)?|file)|helm(?:-charts?)?|kubectl|systemd|supervisord)$
      ^(?:(?:mono|turbo)repo|webpack|maven|gradle)$`),
  },
  pipeline: {
    reason: "Builds or deploys the system",
    names: anyTerm(`ci-cd ^ci$ github-actions? gitlab-(?:ci|runner) jenkins circle-ci travis-ci argo-cd flux-cd
      spinnaker tekton team-city buildkite code-(?:build|deploy|pipeline|commit) cloud-(?:build|deploy|formation)
      azure-(?:devops|pipelines) (?:build|deploy(?:ment)?|release|ci|cd|bitbucket)-pipelines? terraform-state
      (?:terraform|cdk|pulumi|ansible)(?:-(?:cloud|config\\w*|modules?|iac|apply))?$`),
    shownAs: "shape",
  },
  registry: {
    reason: "Stores images or packages for deployment",
    names: anyTerm(`ecr acr gcr ghcr (?:container|artifact|docker|image|package)-registry docker-hub artifactory
      ^harbor(?:-registry)?$`),
    storeKind: "object-storage",
    shownAs: "shape",
  },
  maintenance: {
    reason: "Maintenance tool",
    names: anyTerm(`watchtower autoheal acme-companion docker-gen socket-proxy ofelia reloader velero bastion
      jump-(?:box|host|server) (?:load-balancer|alb-ingress|csi|snapshot|kustomize|helm)-controller csi-(?:node|driver)
      ^(?:aws|amazon|cloud)-iam cloud-trail guard-duty security-hub systems-manager cost-explorer
      ^(?:aws|azure)-(?:backup|budgets|config|policy) ^health-checks?$`),
  },
  schemas: { reason: "Clients cache its schemas", names: anyTerm("schema-registry") },
  oneTime: {
    reason: "Runs once and exits",
    names: anyTerm(`^(?:init|setup|wait-for)(?=-) ^(?:dbmate|mc|aws-cli)$
      (?:migrat(?:e|ions?|or)|init(?:db|ializer)?|setup|seed(?:er|s)?|bootstrap|fixtures|flyway|liquibase|create-(?:buckets?|topics?|db|tables?|users?|site))(?:-(?:db|data|database|job|runner|schema|topics?|kafka|minio|mongo|postgres))?$`),
  },
  /** An application's own components can have these names too. */
  operations: {
    reason: "Maintenance tool",
    names: anyTerm(`(?:backup|snapshot)s?(?:-(?:job|cron))*$ (?<=.)operator$ provisioner$ control-plane kube-api-server
      (?:k8s|kubernetes)-api core-dns`),
  },
  assets: { reason: "Builds static assets" },
  toolData: { reason: "Only used for deployment or monitoring" },
  stateLock: { reason: "Only locks Terraform state" },
  redirect: { reason: "Only redirects requests" },
  host: { reason: "Only hosts ECS tasks" },
  unreferenced: { reason: "No component or DNS record refers to it" },
  attachedFirewall: { reason: "Only filters another component's requests", shownAs: "shape" },
  forwarder: { reason: "It's a network element on a request path, so it only forwards", shownAs: "component" },
  scheduler: { reason: "Starts jobs", shownAs: "component" },
  dashboard: { reason: "Shows telemetry", shownAs: "component" },
};
