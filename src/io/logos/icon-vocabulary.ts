const wordSet = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

/** Words that end an icon's title but that people omit, as in "Bastion host" or "Traffic Manager Profiles". */
export const optionalSuffixes: ReadonlySet<string> = wordSet(
  `account api application circuit cluster family job platform plan policy profile server service topic workspace zone`,
);

/** After a product's name, these words name a component that only uses the product. */
export const callerRoles: ReadonlySet<string> = wordSet(
  "adapter client consumer listener poller producer publisher subscriber uploader worker",
);

/** Everyday words that are also an icon's title. They find the icon only with the vendor's name. Use the singular. */
export const everydayTitles: ReadonlySet<string> = wordSet(
  `activate administration alert altair amp ampersand amplitude arc architect artifact atomic awesome backbone backup
  bamboo batch beat billing blender blog blogger bloc blossom blueprint bolt bootstrap bracket branch brave broccoli
  brunch bubble buck buddy budget buffer c camera catalog chat chatbot chef chime chrome clerk cobalt cockpit coda
  compass comprehend config connect connector credential crucible crystal cube cursor daily dart datastore debugger
  delighted derby detective disk doctrine document drone dropzone eclipse effect element elementary evergreen exe expo
  fabric fetch flight flow folder forecast forest forum framer fresh gear genomic globe grove hack haiku harness heap
  home hyper incident infer ink inspector internet iron karma launcher lexical linear lit litmus loader log loom
  loopback maestro marketplace matter messenger meta meteor metric micro middleman million mist mono moon multimedia
  neat onboarding organization origin packer panda parse passport payload permission personalize pkg processing profiler
  progress project promise puppet question quota railway realm recover region relay release remix replay rider riot
  runway sail sdk section security segment serverless shield shortcut signal signer sketch slide slim solid square steam
  stitch support swift terminal thread tidal toolkit trace transcribe transfer transform translate turret unity vector
  void waffle watchman wavelength waypoint weave webhook websocket wifi workflow workplace workspace x zoom`,
);

/**
 * Names that an icon's title lacks, such as that of a renamed service. A name without its vendor must be spelled
 * exactly as it is here.
 */
export const otherNames: Readonly<Record<string, readonly string[]>> = {
  "aws:AmazonQuickSuite": ["QuickSight"],
  "aws:AmazonManagedServiceforApacheFlink": ["Kinesis Data Analytics"],
  "aws:AmazonSimpleStorageServiceGlacier": ["S3 Glacier", "Glacier"],
  "aws:AWSIAMIdentityCenter": ["AWS SSO"],
  "aws:AWSCloud": ["AWS"],
  "aws:AWSSystemsManager": ["SSM", "Parameter Store"],
  "azure:app-services": ["App Service", "Azure Web App"],
  "azure:azure-a": ["Azure"],
  "azure:bastions": ["Azure Bastion"],
  "azure:cognitive-services": ["Azure AI Services"],
  "azure:ai-studio": ["AI Foundry"],
  "azure:dns-zones": ["Azure Private DNS"],
  "azure:power-bi-embedded": ["Power BI"],
  "azure:web-application-firewall-policies-waf": ["Azure WAF", "Azure Web Application Firewall"],
  "azure:form-recognizers": ["Document Intelligence"],
  "azure:static-apps": ["Static Web Apps"],
  "azure:storage-accounts": ["Blob Storage", "Azure Data Lake Storage"],
  "azure:virtual-network-gateways": ["Azure VPN Gateway"],
  "azure:virtual-networks": ["VNet"],
  "azure:vm-scale-sets": ["Virtual Machine Scale Sets", "VMSS"],
  "gcp:apigee-api-platform": ["Apigee"],
  "gcp:pub-sub": ["Pub/Sub"],
  "gcp:cloud-functions": ["Cloud Run functions"],
  "gcp:cloud-load-balancing": [
    "Cloud Load Balancer",
    "Google Load Balancer",
    "Google Application Load Balancer",
    "External Application Load Balancer",
  ],
  "gcp:data-loss-prevention-api": ["Sensitive Data Protection"],
  "gcp:data-studio": ["Looker Studio"],
  "logos:google-cloud": ["GCP"],
  // The Azure set has icons only for other Entra products.
  "logos:microsoft-icon": [
    "Microsoft Entra ID",
    "Entra ID",
    "Microsoft Entra",
    "Entra",
    "Azure Active Directory",
    "Azure AD",
  ],
};

/** Abbreviations that only a search uses. They aren't a title's initials, or several titles have those initials. */
export const abbreviations: Readonly<Record<string, readonly string[]>> = {
  "aws:AmazonDynamoDB": ["ddb"],
  "aws:AmazonRoute53": ["r53"],
  "aws:AmazonVPCInternetGateway": ["igw"],
  "aws:AutoScalinggroup": ["asg"],
  "aws:AWSCloudFormation": ["cfn"],
  "aws:AWSDirectConnect": ["dx"],
  "aws:AWSIdentityandAccessManagement": ["iam"],
  "aws:AWSStepFunctions": ["sfn"],
  "aws:AWSTransitGateway": ["tgw"],
  "azure:api-management-services": ["apim"],
  "azure:azure-service-bus": ["asb"],
  "azure:container-instances": ["aci"],
  "azure:container-registries": ["acr"],
  "azure:data-factories": ["adf"],
  "azure:front-door-and-cdn-profiles": ["afd"],
  "azure:worker-container-app": ["aca"],
  "gcp:big-query": ["bq"],
  "gcp:cloud-storage": ["gcs"],
  "gcp:compute-engine": ["gce"],
  "gcp:container-registry": ["gcr"],
  "gcp:identity-and-access-management": ["iam"],
  "logos:kubernetes": ["k8s"],
  "logos:postgresql": ["pg", "postgres", "psql"],
  "logos:terraform-icon": ["tf"],
};
