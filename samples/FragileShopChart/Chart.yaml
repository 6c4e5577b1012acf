apiVersion: v2
name: shop
description: FragileShop, with the same weaknesses as its plain manifests
version: 1.0.0
appVersion: "1.4.0"
