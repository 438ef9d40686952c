apiVersion: v2
name: justonce
description: Orders and payments in which every business effect happens exactly once
version: 1.3.0
appVersion: 1.3.0
