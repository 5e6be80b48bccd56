using RedisInfra.Stacks;

return await StackProgram.RunAsync(RedisDeployments.OfStack);

// The official Pulumi package brings in ASP.NET Core, whose source generator makes an undeclared Program public.
internal static partial class Program;
