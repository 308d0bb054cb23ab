/** Hyphenates a name. It drops remarks, because "API (scaled by KEDA)" only mentions the tool. */
export const toTermText = (name: string): string =>
  name
    .slice(0, 200)
    .toLowerCase()
    .replace(/['’]|(?<=.)(?:[(:,+·\n]| (?:with|via|by|on) ).*/gs, "")
    .replace(/[^\p{L}\d]+/gu, "-")
    .replace(/^-|(?:-(?:deployment|pods?|container|\d+))*-?$/g, "");

/** Matches any of the terms as whole words of `toTermText`. A hyphen in a term is optional. */
export const anyTerm = (terms: string): RegExp =>
  new RegExp(`(?:^|-)(?:${terms.replace(/\s+/g, "|").replaceAll("-", "-?")})\\d*(?:-|$)`);

export const networkRuleTerms = "security-groups? nsgs? nacls? network-(?:policy|policies|acls?)";

/** Autoscalers, certificate issuers, access rules, and cluster configuration. No request goes to one, in any design. */
export const controlTools: RegExp = anyTerm(`^[hv]pa [hv]pa$ (?:horizontal-pod-|vertical-pod-)?auto-scaler
  ^(?:aws-)?auto-scaling$ ^keda karpenter lets-encrypt zerossl certbot cert(?:ificates?)?-(?:manager|authority|issuer)
  cluster-issuer acme-(?:ca|issuer) acm$ (?:tls|ssl|acm)-cert(?:ificate)?s? ${networkRuleTerms}
  iam-(?:roles?|policy|policies) managed-identity service-account$ config-maps? secret$ (?:k8s|kubernetes|sealed|external)-secrets
  external-dns pod-disruption-budget ^pdb$ resource-quota kubelet kube-(?:scheduler|controller|state) controller-manager istiod`);
