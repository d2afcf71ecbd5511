AllCops:
  NewCops: enable
  SuggestExtensions: false
  TargetRubyVersion: 3.1

Style/HashSyntax:
  EnforcedShorthandSyntax: never
