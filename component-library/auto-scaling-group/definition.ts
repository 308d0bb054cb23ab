import { formatInstanceRange } from "#src/core/component-api/captions.ts";
import { machineCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { frameworks } from "#src/core/component-api/deployment/frameworks.ts";
import { scalingServerOf } from "#src/core/component-api/local-files.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { restartReliability, serveThenCall } from "#src/core/component-api/visit-programs.ts";
import { defined, estimate } from "#src/core/design/setting-builders.ts";
import { settings } from "./settings.ts";

export default defineKind({
  id: "auto-scaling-group",
  title: "Auto scaling group",
  category: "compute",
  role: "server",
  tags: ["application"],
  summary: "Identical instances that scale out and in with the load.",
  keywords: [
    "asg",
    "autoscaling",
    "virtual machine",
    "vm",
    "scale set",
    "instance group",
    "managed instance group",
    "horizontal pod autoscaler",
    "hpa",
    "kubernetes deployment",
    "ecs service",
    "elastic",
  ],
  settings,
  cost: machineCost,
  serving: scalingServerOf,
  visit: serveThenCall,

  reliability: restartReliability,
  caption: ({ instances, minInstances, maxInstances }) => formatInstanceRange(minInstances ?? instances, maxInstances),
  products: frameworks,
  // biome-ignore format: a table
  presets: [
    preset("aws-ec2-auto-scaling", "AWS EC2 Auto Scaling, 2 to 10", { instances: 2, maxInstances: 10 },
      defined("2 to 10 instances. Other settings use the defaults.")),
    preset("azure-scale-set", "Azure scale set, 2 to 10", { instances: 2, maxInstances: 10, targetUtilization: 0.7 },
      estimate("A 70% utilization target, common in CPU-based scaling rules.")),
    preset("google-managed-instance-group", "Google managed instance group, 2 to 10",
      { instances: 2, maxInstances: 10, targetUtilization: 0.6 },
      estimate("A 60% utilization target, from the example in Google's documentation (unverified).")),
    preset("kubernetes-deployment-with-an-autoscaler", "Kubernetes deployment with an autoscaler, 2 to 20 pods",
      { cpusPerInstance: 1, instances: 2, maxInstances: 20, targetUtilization: 0.7, metricWindowMs: 30_000,
        startUpMs: 30_000, mttrMinutes: 5, commonCauseShare: 0.1 },
      estimate("Each pod has 0.5 to 1 core. The autoscaler detects load in 30 s, and a pod starts in 30 s.")),
    preset("aws-ecs-service-on-fargate", "AWS ECS service on Fargate, 2 to 20",
      { hosting: "fargate", cpusPerInstance: 1, instances: 2, maxInstances: 20, startUpMs: 60_000 },
      estimate("Scheduling a task, pulling its image, and starting it take about a minute.")),
  ],
});
