apiVersion: v2
name: justonce
description: Orders and payments in which every business effect happens exactly once
version: 2.0.0
appVersion: 2.0.0
